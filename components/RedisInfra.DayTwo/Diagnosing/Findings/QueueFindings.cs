using System.Text;
using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.DayTwo;

/// <summary>Finds work that piles up in lists, sorted sets and streams. It never advises a TTL, which would delete work.</summary>
internal static class QueueFindings
{
    private const long LongBacklog = 10_000;
    private const double LargeShare = 0.25;
    private const long UnusedSeconds = 3;

    private const string ScheduledAdvice = "They have not run yet, so deleting or expiring their keys would lose the work. "
        + "Make sure that memory.limit has room for them, or keep their payloads elsewhere";

    private const string FailedAdvice = "Their work was not done. Find why they failed, and retry those that are still needed. "
        + "Then limit how many the application keeps, as BullMQ's removeOnFail does";

    public static IEnumerable<Finding> Find(FindingContext context) =>
        from queue in context.Evidence.Keys?.Queues ?? []
        let fillsMemory = MemoryFindings.IsMainUse(context, context.ActivityOf(queue.Node), BytesOf(queue, context.Evidence.Keys!))
        let finding = queue.Type is "stream" ? OfStream(context, queue) : OfJobs(context, queue)
        where finding is not null
        select finding with
        {
            Evidence =
            [
                .. finding.Evidence,
                $"the {queue.Type} has {Number(queue.Length)} entries in database {queue.Database} of {queue.Node}, and {TrendOf(queue)}",
            ],
            Explains = other => (other.Key == queue.Key && other.Symptom is Symptom.LargeKey)
                || (fillsMemory && other.Symptom is Symptom.FullMemory or Symptom.UnevenData),
        };

    /// <summary>Returns the name of a key or a prefix that holds jobs, if the deployment has one.</summary>
    public static string? FindWork(FindingContext context)
    {
        if (context.Evidence.Keys is not { } keys)
            return null;
        var queue = keys.Queues.FirstOrDefault(each => !each.Groups.IsEmpty || KeyPurpose.IsOfQueue(each.Key));
        return queue?.Key ?? keys.Prefixes.FirstOrDefault(each => each.KeysWithoutTtl > 0 && KeyPurpose.IsSurelyOfQueue(each.Prefix))?.Prefix;
    }

    /// <summary>Returns whether a command takes work from a list or a sorted set.</summary>
    public static bool Consumes(string command) => command.Contains("POP", StringComparison.Ordinal) || command is "LMOVE" or "BLMOVE";

    private static Finding? OfJobs(FindingContext context, QueueState queue)
    {
        var isQueue = KeyPurpose.IsOfQueue(queue.Key);
        var hasWorkers = context.Evidence.Nodes.Any(node => node.CommandShares.Keys.Any(Consumes));

        // The workers of another queue must not hide that this one has none.
        var isUnused = queue.IdleSeconds >= UnusedSeconds && queue.Growth == 0;
        var isStalled = !hasWorkers || isUnused || queue.GrowsSteadily;
        var isLong = queue.Length >= (isQueue && isStalled ? QueueReader.MinLength : LongBacklog);
        if (!isLong || (!isQueue && queue.Growth <= 0))
            return null;
        var next = Ask(context, queue, queue.Type is "list" ? "LLEN" : "ZCARD");
        if (KeyPurpose.StateOf(queue.Key) is not JobState.Waiting and var state)
            return SetAside(queue, state, next);

        var summary = isQueue
            ? $"{Number(queue.Length)} jobs wait in the queue {queue.Key}"
            : $"the list {queue.Key} grows faster than any consumer empties it";
        return new(Severity.Warning, "queue-backlog", summary)
        {
            Evidence = (hasWorkers, isUnused) switch
            {
                (false, _) => ["no client took an entry from any queue during the observation"],
                (_, true) => [$"no client has used it for {Number(queue.IdleSeconds!.Value)} s"],
                _ => [],
            },
            Advice = "Check that its workers run and use this name, or add workers. Deleting or expiring its keys would lose the work",
            Next = next,
            Harm = queue switch
            {
                { Growth: < 0 } or { Type: "zset", Growth: 0 } => Harm.None, // a sorted set may be a schedule
                _ => isQueue ? Harm.Delay : Harm.Risk,
            },
        };
    }

    private static Finding? OfStream(FindingContext context, QueueState stream)
    {
        var next = Ask(context, stream, "XINFO GROUPS");
        var stalled = stream.Groups.Where(group => IsBehind(group) || Hoards(group)).MaxBy(group => (group.Unread ?? 0) + group.Pending);
        if (stalled is null)
        {
            return stream.Bytes >= LargeShare * context.ActivityOf(stream.Node)?.MaxMemory
                ? Retained(stream, next, "Acknowledging deletes nothing. Use XTRIM with MINID for the entries that every reader has handled")
                : null;
        }

        var problem = IsBehind(stalled)
            ? $"is {Number(stalled.Unread ?? 0)} entries behind"
            : $"has not acknowledged {Number(stalled.Pending)} entries";
        return new(Severity.Warning, "queue-backlog", $"the consumer group {stalled.Name} of the stream {stream.Key} {problem}")
        {
            Evidence =
            [
                $"it has {Number(stalled.Pending)} pending entries and {Topology.Plural.Count((int)stalled.Consumers, "consumer")}, "
                    + (stalled.Reads ? "and still reads" : "and read nothing during the observation"),
            ],
            Advice = IsBehind(stalled)
                ? "Check that its consumers run, or add consumers. Trimming or expiring the stream would lose the unread entries"
                : "Make its consumers send XACK, and take over the entries of dead consumers with XAUTOCLAIM",
            Next = next,
        };
    }

    private static bool IsBehind(ConsumerGroup group) =>
        !group.CatchesUp && group.Unread >= (group.Reads ? LongBacklog : QueueReader.MinLength);

    private static bool Hoards(ConsumerGroup group) => group is { Pending: >= QueueReader.MinLength, Acknowledges: false };

    private static Finding SetAside(QueueState queue, JobState state, string next) => state switch
    {
        JobState.Scheduled => Retained(queue, next, ScheduledAdvice) with
        {
            Summary = $"{Number(queue.Length)} jobs wait for their time in {queue.Key}",
        },
        JobState.Failed => Retained(queue, next, FailedAdvice),
        _ => Retained(queue, next, "Limit how many finished entries the application keeps, as BullMQ's removeOnComplete does"),
    };

    private static Finding Retained(QueueState queue, string next, string advice) =>
        new(Severity.Warning, "queue-retention", $"the {queue.Type} {queue.Key} keeps {Number(queue.Length)} entries")
        {
            Advice = advice,
            Next = next,
            Harm = Harm.None,
        };

    private static long BytesOf(QueueState queue, KeyProfile keys)
    {
        var jobs = KeyPrefix.Of(Encoding.UTF8.GetBytes($"{queue.Family}1")).ToString();
        var ofJobs = queue.Type is "stream" ? null : keys.Prefixes.FirstOrDefault(prefix => prefix.Prefix == jobs);

        // Several queues share the jobs of one family, and each entry stands for one job.
        return queue.Bytes + (ofJobs is { Keys: > 0 } ? ofJobs.Bytes / ofJobs.Keys * Math.Min(queue.Length, ofJobs.Keys) : 0);
    }

    private static string TrendOf(QueueState queue) => queue.Growth switch
    {
        > 0 => "grows",
        < 0 => "shrinks",
        _ => "does not shrink",
    };

    private static string Ask(FindingContext context, QueueState queue, string command) =>
        context.AskAbout(queue.Node, $"-n {queue.Database} {command}", queue.Key, "queue-backlog");
}
