using System.Globalization;
using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.Cli.Rendering;

/// <summary>Chooses the tables and columns in which a deployment's evidence is shown.</summary>
internal sealed class EvidenceTables(DeploymentEvidence evidence, int maxRows)
{
    // On a node with even traffic, some keys lead by chance.
    private const double NotableShare = 0.1;

    // Probes, sentinels and monitor loops send fewer.
    private const double NotableRate = 20;

    /// <summary>Returns the tables that have rows.</summary>
    public IEnumerable<EvidenceTable> All()
    {
        EvidenceTable[] ofKeys = evidence.Keys is { } keys ? [Queues(keys), LargestKeys(keys), Prefixes(keys)] : [];
        EvidenceTable[] tables = [SilentNodes(), Nodes(), Commands(), Events(), SlowCommands(), Stalls(), Clients(), HotKeys(), .. ofKeys];
        return tables.Where(table => !table.Rows.IsEmpty);
    }

    /// <summary>Lists what could not be read.</summary>
    public IEnumerable<string> Limits() => evidence.Limits.Concat(evidence.Keys?.Limits ?? []);

    private static string Short(DateTimeOffset at) => at.UtcDateTime.ToString("MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    private static string? Share(double? share) => share is { } known ? Percent(known) : null;

    private static string? IfAny(double? value) => value >= 1 ? Number(value.Value) : null;

    private static string? BytesIfAny(long? bytes) => bytes >= 1 << 20 ? Bytes(bytes.Value) : null;

    private EvidenceTable SilentNodes() => EvidenceTable.Of<Verification.NodeStatus>(
        "Nodes that do not answer", [.. evidence.Status.Nodes.Where(node => node.Role is null)], int.MaxValue,
        new("Node", node => node.Name),
        new("Address", node => node.Address));

    private EvidenceTable Queues(KeyProfile keys) => EvidenceTable.Of(
        "Long lists, queues and streams", keys.Queues, maxRows,
        new("Key", queue => queue.Key),
        new("Type", queue => queue.Type),
        new("Length", queue => Number(queue.Length), IsNumber: true),
        new("Unread", queue => IfAny(queue.Groups.Max(group => group.Unread)), IsNumber: true),
        new("Pending", queue => IfAny(queue.Groups.Sum(group => group.Pending)), IsNumber: true));

    private EvidenceTable Nodes() => EvidenceTable.Of(
        "Data nodes", evidence.Nodes, int.MaxValue,
        new("Node", node => node.Name),
        new("Role", node => node.IsPrimary ? "primary" : "replica"),
        new("Keys", node => Number(node.Keys), IsNumber: true),
        new("Data", node => Bytes(node.DataBytes), IsNumber: true),
        new("Full", node => node.MaxMemory is null ? null : Percent(node.MemoryShare), IsNumber: true),
        new("Fragmented", node => BytesIfAny(node.FragmentedBytes), IsNumber: true),
        new("Clients", node => Number(node.Connections), IsNumber: true),
        new("Ops/s", node => Number(node.CommandsPerSecond), IsNumber: true),
        new("Evicted/s", node => IfAny(node.EvictionsPerSecond), IsNumber: true),
        new("Busy", node => Share(node.BusyShare), IsNumber: true));

    private EvidenceTable Commands()
    {
        var rows =
            from node in evidence.Nodes
            from command in node.CommandRates
            where command.Value >= NotableRate
            orderby node.IsPrimary descending, command.Value descending
            select (Node: node, Name: command.Key, Rate: command.Value);
        return EvidenceTable.Of<(NodeActivity Node, string Name, double Rate)>(
            "Most frequent commands", [.. rows], maxRows,
            new("Command", command => command.Name),
            new("Node", command => command.Node.Name),
            new("Calls/s", command => Number(command.Rate), IsNumber: true),
            new("Of CPU time", command => Percent(command.Node.CommandShares.GetValueOrDefault(command.Name)), IsNumber: true));
    }

    private EvidenceTable Events() => EvidenceTable.Of<LifecycleEvent>(
        "Role changes and restarts", [.. evidence.Events.Reverse()], maxRows,
        new("Time (UTC)", happened => Short(happened.At)),
        new("Node", happened => happened.Node),
        new("Event", happened => $"{EventText.Of(happened.Kind)}, because {EventText.Because(happened.Cause)}"));

    private EvidenceTable SlowCommands() => EvidenceTable.Of(
        "Slowest commands", evidence.SlowCommands, maxRows,
        new("Time (UTC)", command => Short(command.At)),
        new("Node", command => command.Node),
        new("Took", command => Milliseconds(command.Milliseconds), IsNumber: true),
        new("Command", command => command.Description),
        new("Client", command => command.Client));

    private EvidenceTable Stalls() => EvidenceTable.Of(
        "Latency events", evidence.LatencyEvents, maxRows,
        new("Time (UTC)", stall => Short(stall.At)),
        new("Node", stall => stall.Node),
        new("Took", stall => Milliseconds(stall.Milliseconds), IsNumber: true),
        new("Event", stall => stall.Kind));

    private EvidenceTable Clients() => EvidenceTable.Of(
        "Clients", evidence.Clients, maxRows,
        new("Node", group => group.Node),
        new("Name", group => group.Name),
        new("User", group => group.User),
        new("From", group => group.Place),
        new("Connections", group => Number(group.Connections), IsNumber: true),
        new("Idle", group => IfAny(group.Idle), IsNumber: true),
        new("Buffers", group => BytesIfAny(group.BufferBytes), IsNumber: true));

    private EvidenceTable HotKeys() => EvidenceTable.Of<HotKey>(
        "Hot keys", [.. evidence.HotKeys.Where(key => key.Share >= NotableShare)], maxRows,
        new("Key", key => key.Key),
        new("Node", key => key.Node),
        new("Of CPU time", key => Share(key.CpuShare), IsNumber: true),
        new("Of traffic", key => Share(key.NetworkShare), IsNumber: true));

    private EvidenceTable LargestKeys(KeyProfile keys)
    {
        var table = EvidenceTable.Of(
            "Largest keys", keys.Largest, maxRows,
            new("Key", key => key.Key),
            new("Type", key => key.Type),
            new("Database", key => IfAny(key.Database), IsNumber: true),
            new("Size", key => Bytes(key.Bytes), IsNumber: true),
            new("Elements", key => IfAny(key.Elements), IsNumber: true));
        return table with { Note = MethodOf(keys) };
    }

    private EvidenceTable Prefixes(KeyProfile keys)
    {
        var table = EvidenceTable.Of(
            "Memory by prefix", keys.Prefixes, maxRows,
            new("Prefix", prefix => prefix.Prefix),
            new("Keys", prefix => Number(prefix.Keys), IsNumber: true),
            new("Size", prefix => Bytes(prefix.Bytes), IsNumber: true),
            new("Without a TTL", prefix => ShareOf(prefix.KeysWithoutTtl, prefix.Keys), IsNumber: true));
        return table with { Note = $"{ShareOf(keys.KeysWithoutTtl, keys.Keys)} of all keys have no TTL" };
    }

    private static string ShareOf(long part, long whole) => Percent(whole == 0 ? 0 : (double)part / whole);

    private static string MethodOf(KeyProfile keys) => keys.Source is { } backup
        ? $"sizes as stored in {backup}"
        : $"{Number(keys.Measured)} of {Number(keys.Keys)} keys measured";
}
