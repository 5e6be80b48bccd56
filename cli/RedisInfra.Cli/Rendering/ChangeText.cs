using RedisInfra.Cli.Changes;
using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>What a plan means for deployments, for people.</summary>
internal static class ChangeText
{
    public static void Write(IAnsiConsole console, IEnumerable<DeploymentChange> changes)
    {
        foreach (var change in changes)
        {
            console.WriteLine();
            console.Write(new Text($"{change.Deployment}\n"));
            console.Write(FactGrid.Of(Facts(change)));
        }
    }

    /// <summary>Each setting that changes, what becomes of the nodes, and what clients notice.</summary>
    public static IEnumerable<(string Name, string Fact)> Facts(DeploymentChange change)
    {
        foreach (var (path, from, to) in change.Settings)
            yield return (path, $"{from ?? "default"} → {to ?? "default"}");
        if (change.Nodes.IsEmpty)
            yield break;
        yield return ("nodes", string.Join("; ", Nodes(change)));
        if (change.Nodes.Any(n => n.Fate != NodeFate.Starts))
            yield return ("clients", Clients(change));
        if (change.Data != DataFate.Untouched)
            yield return ("data", Of(change.Data));
    }

    private static IEnumerable<string> Nodes(DeploymentChange change)
    {
        foreach (var fate in Enum.GetValues<NodeFate>())
        {
            if (change.Of(fate).ToList() is { Count: > 0 } nodes)
                yield return $"{string.Join(", ", nodes)} {Of(fate, nodes.Count == 1)}";
        }
    }

    private static string Of(NodeFate fate, bool one) => fate switch
    {
        NodeFate.Starts => one ? "is new" : "are new",
        NodeFate.Adapts => one ? "is updated without a restart" : "are updated without a restart",
        NodeFate.Returns => one ? "does not answer, and is started if it is down" : "do not answer, and are started if they are down",
        NodeFate.Restarts => one ? "restarts" : "restart one at a time",
        _ => one ? "is removed" : "are removed",
    };

    private static string Of(DataFate data) => data switch
    {
        DataFate.OnOthers => "is kept on the remaining nodes",
        DataFate.Kept => "is kept in storage, but no node serves it",
        _ => "is deleted",
    };

    private static string Clients(DeploymentChange change) => change switch
    {
        { Data: DataFate.Kept or DataFate.Deleted } => change.Of(NodeFate.Starts).Any() ? "connect to new, empty nodes" : "can no longer connect",
        { Interrupts: true } => "wait while nodes restart, because no replica can take over",
        { Handovers: 0 } => "are not affected",
        _ => $"see {Words.Count(change.Handovers, "switchover")}"
            + (change.HandoverMs is { } cost ? $"; writes paused for {Words.Of(TimeSpan.FromMilliseconds(cost))} in the last switchover drill" : ""),
    };
}
