using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;

namespace RedisInfra.Components.Kubernetes;

/// <summary>A namespace that RedisInfra creates and never deletes, because that would delete every volume in it, and the deployments of other stacks.</summary>
internal static class KeptNamespace
{
    public static ImmutableDictionary<string, string> Labels { get; } = ImmutableDictionary<string, string>.Empty
        .Add(KubernetesLabels.ManagedBy, KubernetesLabels.ManagedByValue)
        .Add("pod-security.kubernetes.io/enforce", "restricted")
        .Add("pod-security.kubernetes.io/warn", "restricted");

    public static Namespace Register(string resource, Input<string> name, Output<ImmutableDictionary<string, string>> labels, CustomResourceOptions options) =>
        new(resource, new() { Metadata = new ObjectMetaArgs { Name = name, Labels = labels } }, CustomResourceOptions.Merge(options, new() { RetainOnDelete = true }));

    /// <summary>Registers the namespace of a component, with that component's parent and provider.</summary>
    public static Namespace RegisterBeside(string component, Input<string> name, ComponentResourceOptions? options) =>
        Register($"{component}-namespace", name, Output.Create(Labels), new()
        {
            Parent = options?.Parent,
            Provider = (options?.Providers ?? []).Prepend(options?.Provider).OfType<Pulumi.Kubernetes.Provider>().FirstOrDefault(),
            DependsOn = options?.DependsOn ?? [],
        });
}
