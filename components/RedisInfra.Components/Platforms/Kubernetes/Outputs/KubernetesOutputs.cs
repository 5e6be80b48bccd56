using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// The outputs of a deployment on Kubernetes. Names and labels resolve without waiting for Redis. A connection Secret is created once Redis is ready.
/// </summary>
public sealed class KubernetesOutputs
{
    private readonly Redis _redis;

    internal KubernetesOutputs(Redis redis)
    {
        _redis = redis;
        var children = redis.PlatformOutputs.Apply(outputs => (KubernetesChildren)outputs!);
        Namespace = redis.Namespace;
        Services = children.Apply(c => NamesOf(c.Services));
        PodLabels = children.Apply(c => c.PodLabels.ToImmutableDictionary(StringComparer.Ordinal));
        ClientLabels = Output.Create(ImmutableDictionary<string, string>.Empty.Add(KubernetesNames.ClientLabel, redis.GetResourceName()));
    }

    /// <summary>The deployment's namespace.</summary>
    public Output<string> Namespace { get; }

    /// <summary>The names of the Services by purpose, such as <c>primary</c>, <c>replicas</c>, <c>sentinel</c>, <c>seed</c> and <c>exporter</c>.</summary>
    public Output<ImmutableDictionary<string, string>> Services { get; }

    /// <summary>The labels that select all of the deployment's pods, for example in an application's egress policy.</summary>
    public Output<ImmutableDictionary<string, string>> PodLabels { get; }

    /// <summary>The labels with which a pod in the deployment's namespace passes its NetworkPolicy.</summary>
    public Output<ImmutableDictionary<string, string>> ClientLabels { get; }

    /// <summary>Registers a Secret with the <see cref="Redis.Variables"/>, for a container's <c>envFrom</c>.</summary>
    /// <param name="application">Distinguishes the deployment's Secrets. Use lower-case letters, digits and hyphens, because the generated name includes it.</param>
    /// <param name="args">The Secret's name, namespace and user.</param>
    /// <returns>The Secret's name. It resolves once Redis is ready.</returns>
    /// <exception cref="RunException">An argument is invalid.</exception>
    public Output<string> AddConnectionSecret(string application, ConnectionSecretArgs? args = null) =>
        OutputGuard.Run(() => RegisterConnectionSecret(application, args ?? new()));

    private Output<string> RegisterConnectionSecret(string application, ConnectionSecretArgs args)
    {
        DeploymentRules.ThrowIfErrors(_redis.GetResourceName(), Validate(application, args.User));
        var metadata = new ObjectMetaArgs { Namespace = args.Namespace ?? Namespace, Labels = { [KubernetesLabels.ManagedBy] = KubernetesLabels.ManagedByValue } };
        if (args.Name is { } fixedName)
        {
            metadata.Name = fixedName;
        }

        var secret = ConnectionSecret.Register(_redis, application, args.User, metadata, hasFixedName: args.Name is not null);
        return secret.Metadata.Apply(created => created!.Name!);
    }

    private IEnumerable<SettingError> Validate(string application, string? user)
    {
        if (string.IsNullOrEmpty(application) || !application.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-'))
        {
            yield return new("connectionSecret", application, "must consist of lower-case letters, digits and hyphens, such as `shop`") { Code = "invalid-value" };
        }

        if (user is not null && !_redis.Users.ContainsKey(user))
        {
            yield return new("connectionSecret.user", user, "is not in `auth.users`; add the user there, or remove this argument") { Code = "invalid-value" };
        }
    }

    private static Output<ImmutableDictionary<string, string>> NamesOf(ImmutableDictionary<string, Service> services) =>
        Output.All(services.Select(service => service.Value.Metadata.Apply(metadata => KeyValuePair.Create(service.Key, metadata!.Name!))))
            .Apply(names => names.ToImmutableDictionary(StringComparer.Ordinal));
}
