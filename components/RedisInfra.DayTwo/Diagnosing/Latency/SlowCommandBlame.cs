using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Explains a failover by the command that blocked the primary at that time.</summary>
internal static class SlowCommandBlame
{
    private const double BlockingMs = 1000;

    // The slow log counts whole seconds, and an election that has begun goes on after the command has ended.
    private static readonly TimeSpan s_before = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_after = TimeSpan.FromSeconds(30);

    public static ImmutableArray<LifecycleEvent> Apply(
        RunningDeployment deployment, ImmutableArray<LifecycleEvent> events, ImmutableArray<SlowCommand> commands)
    {
        var shards = deployment.Nodes.ToDictionary(node => node.Name, node => node.Shard, StringComparer.Ordinal);
        return [.. events.Select(WithCause)];

        LifecycleEvent WithCause(LifecycleEvent happened)
        {
            var isUnexplained = happened.Cause is EventCause.Unresponsive or EventCause.Unknown;
            var culprit = commands
                .Where(command => shards.GetValueOrDefault(command.Node) == shards.GetValueOrDefault(happened.Node))
                .Where(command => command.Milliseconds >= BlockingMs && Overlaps(command, happened.At))
                .MaxBy(command => command.Milliseconds);
            return isUnexplained && culprit is not null
                ? happened with { Cause = EventCause.SlowCommand, Evidence = culprit.Sentence }
                : happened;
        }
    }

    private static bool Overlaps(SlowCommand command, DateTimeOffset at) =>
        at >= command.At.AddMilliseconds(-command.Milliseconds) - s_before && at <= command.At + s_after;
}
