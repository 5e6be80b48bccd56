using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Reads <c>verification.workloads</c>: the targets under each workload's name.</summary>
internal static class WorkloadSettingsReader
{
    public const string Key = "workloads";

    public static ImmutableSortedDictionary<WorkloadKind, WorkloadSettings> Read(
        SettingsBinder binder, SettingNode node, IReadOnlyCollection<string> deployments)
    {
        var kinds = Enum.GetValues<WorkloadKind>().ToDictionary(kind => WireName.Of(kind), StringComparer.Ordinal);
        binder.RejectUnknownKeys(node, kinds.Keys);
        return kinds.Where(kind => node[kind.Key].IsSet)
            .ToImmutableSortedDictionary(kind => kind.Value, kind => ReadOne(binder, node[kind.Key], kind.Value, deployments));
    }

    private static WorkloadSettings ReadOne(SettingsBinder binder, SettingNode node, WorkloadKind kind, IReadOnlyCollection<string> deployments)
    {
        var settings = binder.Bind(new WorkloadSettings(), node);
        binder.AddUnder(node, WorkloadRules.Validate(kind, settings, deployments));
        return settings;
    }
}
