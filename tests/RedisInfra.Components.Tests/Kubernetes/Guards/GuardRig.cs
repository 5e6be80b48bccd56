using System.Collections.Immutable;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Plans a deployment named <c>cache</c>, and describes what a cluster has after it was deployed.</summary>
internal static class GuardRig
{
    public static MemorySize Gibibytes(int count) => MemorySize.Mebibytes(count * 1024);

    public static KubernetesPlatform WithSize(int gibibytes) => new() { Storage = new() { Size = Gibibytes(gibibytes) } };

    public static PlannedDeployment Plan(RedisTopology topology, KubernetesPlatform? platform = null, RedisSettings? settings = null)
    {
        (platform, settings) = (platform ?? new(), settings ?? new());
        return Planned.Of("cache", topology, platform, settings).Describe();
    }

    public static KubernetesNeeds Needs(this PlannedDeployment planned) => (KubernetesNeeds)planned.Rules;

    /// <summary>Returns the StatefulSets of a plan, and their bound claims in an expandable class.</summary>
    public static ClusterFacts Running(PlannedDeployment planned)
    {
        var needs = planned.Needs();
        var sets = StatefulSetFacts.Of(planned.ToSpec()).Select(set => needs.ExistingClaim is null
            ? set with { TemplateSize = needs.SizeOf(set.Kind), Size = needs.SizeOf(set.Kind), StorageClass = needs.StorageClass }
            : set with { ExistingClaim = needs.ExistingClaim }).ToImmutableArray();
        var claims = from set in sets
                     from name in set.ExistingClaim is { } existing ? [existing] : set.ClaimNames
                     let size = needs.SizeOf(set.Kind)
                     select new ClaimFacts(name, size, size, needs.StorageClass ?? "standard") { CanExpand = true };
        return new(sets) { Claims = claims.ToImmutableDictionary(claim => claim.Name) };
    }

    public static ClusterFacts WithClaims(this ClusterFacts facts, Func<ClaimFacts, ClaimFacts> change) =>
        facts with { Claims = facts.Claims!.ToImmutableDictionary(claim => claim.Key, claim => change(claim.Value)) };

    public static KubernetesGuards To(this ClusterFacts facts, PlannedDeployment next) => new(facts, next.ToSpec(), next.Needs());

    /// <summary>Returns each error as <c>path code</c>.</summary>
    public static string[] Refusals(this KubernetesGuards guards) =>
        [.. guards.Errors(mayStartEmpty: false).Select(error => $"{error.Path} {error.Code}")];

    public static string[] Codes(this IEnumerable<SettingAdvice> advice) =>
        [.. advice.Select(each => each.Message[(each.Message.LastIndexOf('[') + 1)..^1]).Distinct()];
}
