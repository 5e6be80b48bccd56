using System.Collections.Immutable;
using System.Text.Json;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>
/// What Pulumi's state remembers of a stack's cluster: its identity, and the deployments that were begun there. Unlike the
/// stack's outputs, it is stored before the first object is written, so it also outlives a failed update.
/// </summary>
internal sealed class ClusterMemory
{
    /// <summary>The cluster's key in <c>redisinfra:confirm</c>. No deployment has this name, because of its capital letter.</summary>
    public const string ConfirmKey = "kubernetesCluster";

    /// <summary>The stack output that repeats <see cref="Identifier"/> once an update has finished with it.</summary>
    public const string OutputName = "clusterIdentifier";

    private readonly StackConfig _config;
    private readonly StoredOutputs _stored;

    private ClusterIdentity _before = ClusterIdentity.Unknown;
    private ClusterIdentity _now = ClusterIdentity.Unknown;

    private ClusterMemory(StackConfig config)
    {
        _config = config;
        _stored = new(config.Engine, "Cluster", "redisinfra", parent: null, ["identifier", "uids", "deployments"], "another cluster would not be noticed");
    }

    /// <summary>
    /// The provider's <c>clusterIdentifier</c>. It never changes, because Pulumi would then create each object again and delete
    /// the old one, which may be the same. Null for an AKS cluster, and until the cluster has been read.
    /// </summary>
    public string? Identifier { get; private set; }

    public ImmutableHashSet<string> Begun { get; private set; } = [];

    /// <summary>Whether the provider cannot be replaced in this update. Only then may it adopt objects.</summary>
    public bool KeepsProvider { get; private set; }

    private IEnumerable<DeploymentConfig> Deployments => _config.Deployments.Where(deployment => deployment.Platform is KubernetesPlatform);

    /// <summary>Registers the memory, and reads it and the cluster. Returns null under mocks, and for a stack without Kubernetes.</summary>
    public static async Task<ClusterMemory?> ReadAsync(StackConfig config, PreviousUpdate previous, KubernetesCluster? cluster)
    {
        if (!config.Engine.IsLive || !StackCluster.IsUsedBy(config.Deployments))
            return null;
        var memory = new ClusterMemory(config);
        await memory.LoadAsync(previous, cluster);
        return memory;
    }

    /// <summary>Refuses another cluster than the last update's, unless the user has confirmed it.</summary>
    public IEnumerable<SettingError> Validate()
    {
        var token = $"other-cluster-{Digest.Of(_before.Identifier ?? "")[..8]}";
        if (!_now.IsOtherThan(_before) || _config.OtherClusterConsent == token)
            yield break;
        var message = "leads to another cluster than the one that this stack was deployed to, or its namespace was deleted. Nothing was changed. "
            + $"Select the right kubeconfig and context. If the old one is gone for good, add `{ConfirmKey}: {token}` to `redisinfra:confirm`. "
            + "See docs/how-to/kubernetes-changes.md#the-kubeconfig-changes";
        yield return new("redisinfra:cluster", _config.Cluster.Context, message) { Code = "cluster-changed" };
    }

    /// <summary>Stores the cluster and its deployments, once the guards have passed.</summary>
    public void Save() => _stored.Save(
        Identifier,
        JsonSerializer.Serialize(_now.Including(_before).Uids),
        string.Join(' ', Deployments.Select(deployment => deployment.Name)));

    private async Task LoadAsync(PreviousUpdate previous, KubernetesCluster? cluster)
    {
        var last = await _stored.Last;
        Begun = [.. last.ElementAtOrDefault(2)?.Split(' ') ?? []];
        var settings = _config.Cluster;

        // Earlier releases set no identifier, so a changed kubeconfig replaces the provider in the update that adds it.
        var isKubeconfigInState = settings.Kubeconfig is not null || settings.Stack is not null;
        KeepsProvider = !isKubeconfigInState || previous.Deployments.IsEmpty || previous.ClusterIdentifier is not null;
        if (settings.Aks is not null)
            return;

        if (last.ElementAtOrDefault(1) is { } uids)
            _before = new(JsonSerializer.Deserialize<ImmutableSortedDictionary<string, string>>(uids)!);
        var namespaces = from deployment in Deployments
                         where !deployment.References.PostponesGuards
                         select ((KubernetesPlatform)deployment.Platform).Namespace.Value;
        _now = cluster is null ? ClusterIdentity.Unknown : await ClusterIdentity.ReadAsync(cluster, namespaces);
        Identifier = last.ElementAtOrDefault(0) ?? previous.ClusterIdentifier ?? _now.Identifier;
    }
}
