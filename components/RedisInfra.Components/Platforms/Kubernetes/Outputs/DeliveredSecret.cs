using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The connection Secret that one entry of <see cref="UserSettings.Namespaces"/> asks for.</summary>
/// <param name="Setting">The entry's path.</param>
internal sealed record DeliveredSecret(string Setting, string User, string Namespace)
{
    public static IEnumerable<DeliveredSecret> AllOf(AuthSettings auth) =>
        auth.Users.SelectMany(user => user.Value.Namespaces.Select((ns, i) => new DeliveredSecret($"auth.users.{user.Key}.namespaces[{i}]", user.Key, ns)));

    /// <summary>Returns the namespaces whose pods may all connect.</summary>
    public static IEnumerable<string> AdmittedNamespaces(NetworkPolicySettings policy, AuthSettings auth)
    {
        IEnumerable<string> listed = policy.ClientNamespaces;
        return listed.Concat(AllOf(auth).Select(secret => secret.Namespace).Except(listed, StringComparer.Ordinal));
    }

    /// <summary>Describes a deployment's applications for the guards.</summary>
    public static ApplicationNeeds NeedsOf(KubernetesPlatform platform, RedisSettings settings, RedisPlan plan) => new()
    {
        Secrets = [.. AllOf(settings.Auth).Select(secret => (secret.Setting, secret.ManifestOf(platform, plan)))],
        AdmitsOnlyByLabel = platform is { NetworkPolicy.Enabled: true, Service: { Type: ServiceAccess.ClusterIp, Domain: null } }
            && settings.Networking.Allow.IsEmpty && !AdmittedNamespaces(platform.NetworkPolicy, settings.Auth).Any(),
    };

    public static void RegisterAll(Redis redis)
    {
        foreach (var secret in AllOf(redis.Resolved.Settings.Auth))
            secret.Register(redis);
    }

    private void Register(Redis redis)
    {
        // The platform's settings have placeholders for outputs until the other children are registered.
        var metadata = redis.Registered.Apply(_ => MetadataOf(redis.Resolved));

        // No name from `AddConnectionSecret` and no namespace has a dot.
        var secret = ConnectionSecret.Register(redis, $"{Namespace}.{AclUsers.FileNameOf(User)}", User, metadata, hasFixedName: true);
        if (redis.Engine is { IsLive: true, IsRefreshOrDestroy: false })
            _ = secret.Id.Apply(id => OutputGuard.RunAsync(() => RequireAsync(redis, id)));
    }

    private Output<ObjectMetaArgs> MetadataOf(ResolvedDeployment deployment)
    {
        var (platform, name) = ((KubernetesPlatform)deployment.Platform, deployment.Name);
        var labels = LabelsOf(platform, deployment.Plan);

        // The guards have found that the Secret is this deployment's, so no other tool's edit may keep a new password out of it.
        var annotations = AnnotationsOf(platform, name).SetItem("pulumi.com/patchForce", "true");
        var metadata = new ObjectMetaArgs
        {
            Name = ConnectionSecretLayout.NameOf(name, User),
            Namespace = Namespace,
            Labels = Metadata.Map(labels),
            Annotations = Metadata.Map(annotations),
        };
        return deployment.References.Mark(metadata, [.. labels.Values, .. annotations.Values]);
    }

    private JsonObject ManifestOf(KubernetesPlatform platform, RedisPlan plan) => new()
    {
        ["apiVersion"] = "v1",
        ["kind"] = "Secret",
        ["metadata"] = new JsonObject
        {
            ["name"] = ConnectionSecretLayout.NameOf(plan.Deployment, User),
            ["namespace"] = Namespace,
            ["labels"] = JsonSerializer.SerializeToNode(LabelsOf(platform, plan)),
            ["annotations"] = JsonSerializer.SerializeToNode(AnnotationsOf(platform, plan.Deployment)),
        },
    };

    private static ImmutableSortedDictionary<string, string> LabelsOf(KubernetesPlatform platform, RedisPlan plan) =>
        new Metadata(platform, plan, new(plan.Deployment, platform.Namespace, platform.ClusterDomain)).Labels(ConnectionSecretLayout.Component);

    private static ImmutableSortedDictionary<string, string> AnnotationsOf(KubernetesPlatform platform, string deployment) =>
        platform.Annotations.Entries.SetItem(ConnectionSecretLayout.Annotation, ConnectionSecretLayout.MarkOf(platform.Namespace, deployment));

    /// <summary>Reports a Secret that is in Pulumi's state but not in the cluster, as after its namespace was deleted and created again.</summary>
    /// <param name="id">Has another value if <c>--target</c> leaves the Secret out, or if a transformation renames it.</param>
    private async Task<bool> RequireAsync(Redis redis, string id)
    {
        var name = ConnectionSecretLayout.NameOf(redis.GetResourceName(), User);
        if (id != $"{Namespace}/{name}" || redis.Checked?.Update.Access is not KubernetesAccess access || !await IsMissingAsync(access, name))
            return true;
        var message = $"{access.Name}: the Secret {name} in namespace {Namespace} was deleted outside Pulumi. "
            + $"Run `pulumi up --refresh --stack {Deployment.Instance.StackName}` to create it again [{ObjectComparer.MissingCode}]";
        if (redis.Engine.IsUpdate)
            throw new RunException(message);
        Log.Warn(message);
        return true;
    }

    private async Task<bool> IsMissingAsync(KubernetesAccess access, string name)
    {
        try
        {
            return await new LiveObjects(new(access.Cluster, Namespace, access.Name)).FindAsync("v1", "Secret", name, CancellationToken.None) is null;
        }
        catch (CommandException)
        {
            return false; // the guards have reported that the Secret cannot be read
        }
    }
}
