using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Topology;

namespace RedisInfra.Engine.Manifests;

/// <summary>Gives the guards the manifests that were last rendered into a directory, and applies the guards' decisions to the new ones.</summary>
internal sealed class RenderedChanges(string directory)
{
    private readonly ConcurrentDictionary<string, RenderedUpdate> _decisions = new(StringComparer.Ordinal);

    private ILookup<string?, JsonObject> EarlierStatefulSets => field ??=
        (Directory.Exists(directory) ? Directory.GetFiles(directory, "*-statefulset-*.yaml") : []).Order(StringComparer.Ordinal)
            .Select(file => YamlFile.Parse(YamlFile.ReadText(file), file, YamlRules.Foreign))
            .ToLookup(manifest => manifest["metadata"]?["labels"]?["app.kubernetes.io/instance"]?.ToString(), StringComparer.Ordinal);

    /// <summary>Returns the server's image in each of a deployment's earlier StatefulSets.</summary>
    public IReadOnlyList<string?> ImagesOf(string deployment) => [.. EarlierStatefulSets[deployment].Select(manifest => StatefulSetFacts.Of(manifest).Image)];

    /// <summary>Returns which proxies a deployment's earlier manifests have.</summary>
    public ProxyDefaults ProxiesOf(string ns, string deployment)
    {
        bool Has(string kind, string component) => Directory.GetFiles(directory, $"*-{kind}-{ns}-{deployment}-{component}.yaml").Length > 0;

        return new(Has("deployment", KubernetesLayout.Proxy), Has("daemonset", KubernetesLayout.NodeProxy));
    }

    /// <summary>Returns the deployments that are rendered as Kubernetes manifests, each with its cluster and its earlier manifests.</summary>
    /// <param name="cluster">Null if the stack's cluster cannot be read from here.</param>
    /// <param name="whyNoCluster">The cause of that, and the remedy.</param>
    public ImmutableArray<PlannedDeployment> Describe(IEnumerable<PlannedDeployment> planned, KubernetesCluster? cluster, string? whyNoCluster)
    {
        var earlier = EarlierStatefulSets;
        ImmutableArray<StatefulSetFacts> EarlierSetsOf(string deployment) => [.. earlier[deployment].Select(StatefulSetFacts.Of)];

        var rendered = planned.Where(next => next.Rules is KubernetesNeeds).ToList();
        var removed = earlier.Select(group => group.Key).OfType<string>().Except(rendered.Select(next => next.Name), StringComparer.Ordinal).ToList();
        return
        [
            .. from next in rendered
               let sets = StatefulSetFacts.Of(next.ToSpec())
               let formerName = earlier.Contains(next.Name) ? null : removed.Find(name => LayoutOf(EarlierSetsOf(name)).SequenceEqual(LayoutOf(sets)))
               select next with
               {
                   Access = cluster is null ? null : new KubernetesAccess(cluster, sets[0].Namespace, next.Name),
                   // The manifests may be applied together with a missing CustomResourceDefinition.
                   Rules = (KubernetesNeeds)next.Rules.WithOptionalPrerequisites() with
                   {
                       Earlier = new(EarlierSetsOf(next.Name), formerName, decision => _decisions[next.Name] = decision) { WhyNoCluster = whyNoCluster },
                   },
               },
        ];
    }

    /// <summary>Returns whether a deployment's earlier StatefulSets have the <see cref="UsersVolume"/>. Null if there are none.</summary>
    public bool? HasUsersVolume(string deployment) => EarlierStatefulSets.Contains(deployment) ? EarlierStatefulSets[deployment].Any(UsersVolume.IsIn) : null;

    /// <summary>Whether one of these deployments had neither a cluster nor earlier manifests to be compared with.</summary>
    public bool HasUncompared(IEnumerable<DeploymentUpdate> updates) => updates.Any(update => update.Access is null && !EarlierStatefulSets.Contains(update.Name));

    /// <summary>Returns the number of removed shards that must keep running, for each deployment whose settings keep fewer.</summary>
    public ImmutableSortedDictionary<string, int> Draining(IEnumerable<DeploymentUpdate> updates) =>
        updates.Where(update => Decision(update).DrainingShards > ((KubernetesNeeds)update.Rules).DrainingShards)
            .ToImmutableSortedDictionary(update => update.Name, update => Decision(update).DrainingShards, StringComparer.Ordinal);

    /// <summary>Returns the resources with the changes that let <c>kubectl apply</c> expand the volumes.</summary>
    public ImmutableArray<RecordedResource> WithGrownVolumes(IEnumerable<RecordedResource> resources, IEnumerable<DeploymentUpdate> updates)
    {
        foreach (var update in updates)
            resources = resources.SelectMany(resource => ClaimManifests.Expand(resource, Decision(update).Facts));
        return [.. resources];
    }

    /// <summary>Returns the rendered Jobs that exist in the cluster, each deployment's newest first.</summary>
    public ImmutableArray<RenderedJob> LiveJobs(IEnumerable<DeploymentUpdate> updates) => [.. updates.SelectMany(update => Decision(update).Facts.Jobs)];

    private RenderedUpdate Decision(DeploymentUpdate update) => _decisions[update.Name];

    private static IEnumerable<(string, NodeKind, int?, int)> LayoutOf(IEnumerable<StatefulSetFacts> sets) =>
        sets.OrderBy(set => (set.Kind, set.Shard)).Select(set => (set.Namespace, set.Kind, set.Shard, set.Replicas));
}
