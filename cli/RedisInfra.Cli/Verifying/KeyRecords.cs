using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Verification;

namespace RedisInfra.Cli.Verifying;

/// <summary>What the state remembers of how many keys each deployment held.</summary>
internal static class KeyRecords
{
    public static ImmutableDictionary<string, KeyCensus> None { get; } = ImmutableDictionary.Create<string, KeyCensus>(StringComparer.Ordinal);

    /// <exception cref="CliException">They are damaged.</exception>
    public static ImmutableDictionary<string, KeyCensus> Read(StackState state)
    {
        try
        {
            return state.Counts.ToImmutableDictionary(c => c.Key, c => c.Value.Deserialize<KeyCensus>()!, StringComparer.Ordinal);
        }
        catch (JsonException e)
        {
            throw CliException.Failed("state-damaged", $"the key counts in the state are damaged: {e.Message}");
        }
    }

    public static JsonObject Write(IEnumerable<KeyValuePair<string, KeyCensus>> counts) => new(
        counts.OrderBy(c => c.Key, StringComparer.Ordinal).Select(c => KeyValuePair.Create(c.Key, JsonSerializer.SerializeToNode(c.Value))));

    /// <summary>Replaces the records with the counts taken before a change, unless that would hide a loss: a shard is or was empty, or an earlier change is unverified.</summary>
    public static ImmutableDictionary<string, KeyCensus> Renewed(
        this ImmutableDictionary<string, KeyCensus> recorded, ImmutableDictionary<string, KeyCensus> counted) =>
        recorded.SetItems(
            from count in counted
            where count.Value.Shards.Count == count.Value.Planned && count.Value.Shards.Values.All(s => s.Keys > 0)
            let earlier = recorded.GetValueOrDefault(count.Key)
            where earlier is null || !(earlier.Unproven || count.Value.Nodes.Any(node => count.Value.StartedAloneSince(earlier, node)))
            select KeyValuePair.Create(count.Key, count.Value with { Unproven = true }));

    /// <summary>What is counted now, shard by shard: one that doesn't answer has what it had.</summary>
    public static ImmutableDictionary<string, KeyCensus> With(this ImmutableDictionary<string, KeyCensus> recorded, IReadOnlyDictionary<string, KeyCensus> counted) =>
        recorded.SetItems(
            from count in counted
            let then = recorded.GetValueOrDefault(count.Key)
            let shards = then?.Planned == count.Value.Planned ? then.Shards.SetItems(count.Value.Shards) : count.Value.Shards
            select KeyValuePair.Create(count.Key, count.Value with { Shards = shards }));

    /// <summary>Drops the records of deployments and nodes whose data the plan deletes.</summary>
    public static ImmutableDictionary<string, KeyCensus> Without(this ImmutableDictionary<string, KeyCensus> counts, Plan plan)
    {
        var lost = plan.Operations.Where(o => o.LosesData).Select(o => o.Resource.Name).ToList();
        bool IsLost(string node) => lost.Any(name => name == node || name.StartsWith($"{node}-", StringComparison.Ordinal));
        return counts.Where(c => !c.Value.Nodes.All(IsLost))
            .ToImmutableDictionary(c => c.Key, c => c.Value.Nodes.Any(IsLost) ? c.Value.WithoutStartsOf(c.Value.Nodes.Where(IsLost)) : c.Value, StringComparer.Ordinal);
    }
}
