using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.DayTwo;

/// <summary>Reads a node's slow log.</summary>
internal static class SlowLogReader
{
    private const string MaxEntries = "256";

    /// <exception cref="RedisNodeException">The node does not answer, or refuses the command.</exception>
    public static async Task<ImmutableArray<SlowCommand>> ReadAsync(RedisNodes nodes, RunningDeployment deployment, RunningNode node)
    {
        var reply = await nodes.ReplyAsync(node, "SLOWLOG", "GET", MaxEntries);
        var entries = ItemsOf(reply).Select(ItemsOf).Select(EntryOf)
            .Select(entry => entry with { IsReplicated = ComesFromNode(entry, deployment) })
            .ToList();
        var descriptions = await DescribeAsync(nodes, node, [.. entries.Select(e => e.Name).Distinct(StringComparer.Ordinal)]);
        var commands =
            from entry in entries
            let description = descriptions.GetValueOrDefault(entry.Name)
            select entry.ToCommand(node.Name, description.FirstKey, description.IsFast);
        return [.. commands];
    }

    // The replica opens the link, so its peer has a server's port. A client's port is a temporary one.
    private static bool ComesFromNode(SlowLogEntry entry, RunningDeployment deployment) =>
        deployment.DataNodes.Any(node => entry.Address.EndsWith($":{node.Port}", StringComparison.Ordinal));

    // Azure Managed Redis does not name the client.
    private static SlowLogEntry EntryOf(RedisResult[] fields) => new(
        Seconds: (long)fields[1],
        Microseconds: (long)fields[2],
        Arguments: [.. ItemsOf(fields.First(field => field.Resp2Type == ResultType.Array)).Select(word => (byte[]?)word ?? [])],
        Address: TextOf(fields.ElementAtOrDefault(4)),
        ClientName: TextOf(fields.ElementAtOrDefault(5)));

    /// <summary>Asks the server which argument of each command is a key, because any other may be a value.</summary>
    private static async Task<Dictionary<string, (int FirstKey, bool IsFast)>> DescribeAsync(
        RedisNodes nodes, RunningNode node, string[] commands)
    {
        if (commands.Length == 0)
            return [];
        try
        {
            var reply = await nodes.ReplyAsync(node, ["COMMAND", "INFO", .. commands]);
            return commands.Zip(ItemsOf(reply).Select(ItemsOf))
                .Where(known => known.Second.Length > 3)
                .ToDictionary(known => known.First, known => DescriptionOf(known.Second), StringComparer.Ordinal);
        }
        catch (RedisNodeException e) when (e.Refused)
        {
            return []; // the entries are then shown without their keys
        }
    }

    private static (int FirstKey, bool IsFast) DescriptionOf(RedisResult[] fields) =>
        ((int)fields[3], ItemsOf(fields[2]).Any(flag => TextOf(flag) is "fast"));

    private static RedisResult[] ItemsOf(RedisResult reply) => reply.IsNull ? [] : (RedisResult[])reply!;

    private static string TextOf(RedisResult? reply) =>
        reply is null || reply.Resp2Type == ResultType.Array ? "" : (string?)reply ?? "";
}
