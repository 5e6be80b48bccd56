using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Decides what the storage settings do to existing volumes. Volumes can grow, and nothing else about them can change.</summary>
internal sealed class StorageRules(ClusterFacts facts, ImmutableArray<StatefulSetFacts> planned, KubernetesNeeds needs)
{
    private const string ExistingClaimSetting = "platform.storage.existingClaim";
    private const string ClassSetting = "platform.storage.class";

    /// <summary>The existing StatefulSets that the settings still have.</summary>
    private readonly ImmutableArray<StatefulSetFacts> _kept =
    [
        .. facts.StatefulSets.Where(set => planned.Any(next => (next.Namespace, next.Name) == (set.Namespace, set.Name))),
    ];

    /// <summary>The StatefulSets whose claim template is smaller than the settings.</summary>
    public ImmutableArray<VolumeGrowth> Templates =>
    [
        .. from set in _kept
           where needs.ExistingClaim is null && set.TemplateSize < needs.SizeOf(set.Kind)
           select new VolumeGrowth(set.Name, needs.SizeOf(set.Kind)),
    ];

    /// <summary>The claims to expand. They include those that a removed replica or shard left behind, if the settings bring it back.</summary>
    public ImmutableArray<VolumeGrowth> Claims =>
        [.. from entry in TooSmall where entry.Claim.IsExpandable select new VolumeGrowth(entry.Claim.Name, needs.SizeOf(entry.Kind))];

    private IEnumerable<(NodeKind Kind, ClaimFacts Claim)> PlannedClaims =>
        from set in needs.ExistingClaim is null ? planned : []
        where !needs.HasEmptyDir(set.Kind)
        from name in set.ClaimNames
        let claim = facts.Claims?.GetValueOrDefault(name)
        where claim is not null
        select (set.Kind, claim);

    private IEnumerable<(NodeKind Kind, ClaimFacts Claim)> TooSmall => PlannedClaims.Where(entry => entry.Claim.Request < needs.SizeOf(entry.Kind));

    /// <summary>Returns one error for each setting, although several StatefulSets may share it.</summary>
    public IEnumerable<SettingError> Errors() => _kept.SelectMany(ErrorsOf).DistinctBy(error => error.Path, StringComparer.Ordinal);

    public IEnumerable<SettingAdvice> Advice() =>
        [.. Enum.GetValues<NodeKind>().SelectMany(AdviceOnSize), .. AdviceOnClass(), .. AdviceOnExistingClaim()];

    public IEnumerable<DataLoss> Losses() =>
        from set in _kept
        where set.ExistingClaim is not null && needs.ExistingClaim is not null && set.ExistingClaim != needs.ExistingClaim
        select new DataLoss(
            ExistingClaimSetting,
            "replace-claim",
            $"{set.ExistingClaim} {needs.ExistingClaim}",
            $"the node restarts with the data in claim {needs.ExistingClaim}. Its current data stays in claim {set.ExistingClaim}, but is no longer served");

    private IEnumerable<SettingError> ErrorsOf(StatefulSetFacts set)
    {
        if (set.IsEphemeral != needs.HasEmptyDir(set.Kind))
        {
            var setting = set.Kind == NodeKind.Data ? "platform.storage.ephemeral" : "platform.storage.ephemeralSentinels";
            yield return new(setting, needs.HasEmptyDir(set.Kind) ? "true" : "false",
                $"can't change, because the claim templates of StatefulSet {set.Name} are fixed. Set it back, or {LayoutRules.CopyData}")
            { Code = "ephemeral-change" };
            yield break;
        }

        if ((set.ExistingClaim is null) != (needs.ExistingClaim is null))
        {
            yield return new(ExistingClaimSetting, needs.ExistingClaim,
                $"can't be added or removed, because StatefulSet {set.Name} keeps its data in claim {set.ExistingClaim ?? set.ClaimNames.FirstOrDefault()}. Set it back, or {LayoutRules.CopyData}")
            { Code = "existing-claim-change" };
            yield break;
        }

        if (set.Size is not { } size)
            yield break;
        if (set.StorageClass != needs.StorageClass)
        {
            var currentClass = set.StorageClass is { } name ? $"class {name}" : "the default class";
            yield return new(ClassSetting, needs.StorageClass,
                $"can't change, because StatefulSet {set.Name} has volumes of {currentClass}. Set it back, or {LayoutRules.CopyData}")
            { Code = "storage-class-change" };
        }

        var (path, wanted) = (KubernetesNeeds.SizeSettingOf(set.Kind), needs.SizeOf(set.Kind));
        if (wanted < size)
        {
            yield return new(path, wanted.ToString(), $"StatefulSet {set.Name} has volumes of {size}, and Kubernetes cannot shrink a volume. Set `{path}` to at least {size}, or {LayoutRules.CopyData}")
            { Code = "storage-shrink" };
        }
        else if (wanted > size && TooSmall.FirstOrDefault(entry => entry.Kind == set.Kind && entry.Claim.CanExpand == false).Claim is { } claim)
        {
            yield return new(path, wanted.ToString(),
                $"the volumes of StatefulSet {set.Name} cannot grow, because {WhyNotExpandable(claim)}. Set it back to {size}, "
                + $"or set `allowVolumeExpansion: true` on the class if its driver supports that, or {LayoutRules.CopyData}")
            { Code = "storage-not-expandable" };
        }
    }

    private IEnumerable<SettingAdvice> AdviceOnSize(NodeKind kind)
    {
        var (path, wanted) = (KubernetesNeeds.SizeSettingOf(kind), needs.SizeOf(kind));
        if (_kept.FirstOrDefault(set => set.Kind == kind && set.Size < wanted) is { } growing)
            yield return new(
                path,
                $"the volumes grow from {growing.Size} to {wanted}. No pod restarts for this, and it cannot be undone [volumes-grow]",
                IsWarning: false);
        foreach (var (_, claim) in PlannedClaims.Where(entry => entry.Kind == kind))
        {
            if (claim.Request < wanted && !claim.IsExpandable)
            {
                var cause = claim.CanExpand == false ? WhyNotExpandable(claim) : "it is not bound yet. An update expands it once it is bound";
                yield return new(path, $"claim {claim.Name} stays at {claim.Request}, because {cause} [volume-too-small]", IsWarning: true);
            }
            else if (claim.Request >= wanted && claim.Capacity < wanted)
            {
                yield return new(path, $"{claim.DescribeResize()} [{VolumeGrowth.PendingCode}]", IsWarning: true);
            }
        }
    }

    private IEnumerable<SettingAdvice> AdviceOnClass() =>
        from entry in PlannedClaims
        where needs.StorageClass is not null && entry.Claim.StorageClass != needs.StorageClass
        select new SettingAdvice(
            ClassSetting,
            $"claim {entry.Claim.Name} exists already, and keeps its class {entry.Claim.StorageClass} [volume-of-other-class]",
            IsWarning: true);

    private IEnumerable<SettingAdvice> AdviceOnExistingClaim()
    {
        if (needs.ExistingClaim is not { } name)
            yield break;
        if (facts.Claims?.ContainsKey(name) == false)
            yield return new(
                ExistingClaimSetting,
                $"claim {name} does not exist in namespace {planned[0].Namespace}, and the pod cannot start until it does [claim-missing]",
                IsWarning: true);
    }

    private static string WhyNotExpandable(ClaimFacts claim) =>
        claim.StorageClass is { } name ? $"storage class {name} does not allow volume expansion" : $"claim {claim.Name} has no storage class";
}
