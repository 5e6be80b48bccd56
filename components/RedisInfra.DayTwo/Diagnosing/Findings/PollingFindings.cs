using RedisInfra.Topology;
using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds workers that ask an empty queue for work without a pause.</summary>
internal static class PollingFindings
{
    private const double HighRate = 500;
    private const double VeryHighRate = 2000;
    private const double MostCalls = 0.5;
    private const double LargeShare = 0.3;
    private const double RareShare = 0.01;

    // Many workers that each wait between their attempts are no fault.
    private const double RateOfPatientWorker = 1;
    private const int MaxNames = 3;

    private static readonly QueueType[] s_queueTypes =
    [
        new(Polls: ["LPOP", "RPOP", "LMPOP", "LMOVE", "RPOPLPUSH"], Pushes: ["LPUSH", "RPUSH"], Peeks: ["LLEN", "LINDEX"]),
        new(Polls: ["SPOP"], Pushes: ["SADD"], Peeks: []),
        new(Polls: ["ZPOPMIN", "ZPOPMAX", "ZMPOP"], Pushes: ["ZADD"], Peeks: ["ZRANGEBYSCORE", "ZRANGE", "ZCARD"]),
        new(Polls: ["XREADGROUP"], Pushes: ["XADD"], Peeks: ["XREAD", "XLEN"]),
    ];

    private static readonly string[] s_polls = [.. s_queueTypes.SelectMany(type => type.Polls)];
    private static readonly string[] s_scripts = ["EVAL", "EVALSHA", "FCALL"];
    private static readonly string[] s_otherTakes = ["ZREM", "LREM", "LTRIM", "BLPOP", "BRPOP", "BLMOVE", "BRPOPLPUSH"];

    public static IEnumerable<Finding> Find(FindingContext context) =>
        from node in context.Evidence.Nodes
        let polls = s_polls.Concat(PeeksAtIdleQueues(context, node)).ToList()
        let rate = RateOf(node, polls)
        let empty = rate - MostJobsTaken(node)
        where empty >= Math.Max(HighRate, MostCalls * rate) && empty >= RateOfPatientWorker * node.Connections
        select Describe(context, node, polls.MaxBy(poll => node.CommandRates.GetValueOrDefault(poll))!, empty.Value);

    /// <summary>These reads have other uses too. They count only if a queue is a busy key, and no job comes or goes.</summary>
    private static IEnumerable<string> PeeksAtIdleQueues(FindingContext context, NodeActivity node) =>
        from type in s_queueTypes
        where node.IsPrimary && BusyQueuesOf(context, node).Any()
        where RateOf(node, [.. type.Polls, .. type.Pushes, .. s_otherTakes]) < RareShare * RateOf(node, type.Peeks)
        from peek in type.Peeks
        select peek;

    private static IEnumerable<HotKey> BusyQueuesOf(FindingContext context, NodeActivity node) =>
        context.Evidence.HotKeys.Where(key => key.Node == node.Name && key.Share >= RareShare && KeyPurpose.IsOfQueue(key.Key));

    /// <summary>The server does not count empty replies. But taking a job changes the data, and the job was pushed before.</summary>
    private static double? MostJobsTaken(NodeActivity node)
    {
        var otherWrites = node.CommandRates.Keys.Except(s_polls, StringComparer.Ordinal).Where(IsWrite);
        var pushed = s_queueTypes.Sum(type => Math.Min(RateOf(node, type.Polls), RateOf(node, type.Pushes)));
        return node.ChangesPerSecond is { } changes ? Math.Max(changes - RateOf(node, otherWrites), pushed) : null;
    }

    private static bool IsWrite(string command)
    {
        var name = command.ToLowerInvariant();
        return AclCatalog.Knows(name) && AclCatalog.IsIn(name, "write");
    }

    private static double RateOf(NodeActivity node, IEnumerable<string> commands) =>
        commands.Sum(command => node.CommandRates.GetValueOrDefault(command));

    private static Finding Describe(FindingContext context, NodeActivity node, string command, double emptyRate)
    {
        // A script that polls takes longer than its command.
        var scripts = s_scripts.Where(script => node.CommandRates.GetValueOrDefault(script) >= MostCalls * node.CommandRates[command]);
        string[] commands = [command, .. scripts];
        var load = commands.Sum(each => node.LoadOf(each) ?? 0);
        var harm = LoadFindings.HarmOf(load);
        var isMainLoad = load >= LargeShare * node.BusyShare;
        var queue = s_polls.Contains(command) ? "an empty queue" : "an idle queue";
        var summary = $"workers poll {queue} on {node.Name} with {command}, about {Number(emptyRate)} times a second";
        return new(Severity.Warning, "queue-polling", summary)
        {
            Evidence =
            [
                LoadFindings.DescribeLoad(node),
                .. BusyQueuesOf(context, node).Take(MaxNames).Select(key => $"one of its busiest keys is {key.Key}"),
                .. context.SendersOf(node.Name, commands).Take(MaxNames).Select(client => $"{client.Description} may be the worker"),
            ],
            Advice = "Make a worker wait after an empty reply, with a blocking read such as BLMOVE or with a pause",
            Next = context.Ask(node.Name, "INFO commandstats"),
            Harm = harm is Harm.None && emptyRate >= VeryHighRate ? Harm.Risk : harm,
            Node = node.Name,
            Explains = other => isMainLoad
                && other.Shows(Symptom.HighLoad, node.Name)
                && (other.Key is null || KeyPurpose.IsOfQueue(other.Key)),
        };
    }

    /// <summary>The commands that take jobs from one type of key, add jobs to it, and only look at it.</summary>
    private sealed record QueueType(string[] Polls, string[] Pushes, string[] Peeks);
}
