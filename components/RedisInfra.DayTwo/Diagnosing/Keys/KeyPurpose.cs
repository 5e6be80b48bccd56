using System.Text.RegularExpressions;

namespace RedisInfra.DayTwo;

/// <summary>Recognizes the names that job queues and locks have in the common libraries.</summary>
internal static partial class KeyPurpose
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.NonBacktracking;

    public static bool IsOfQueue(string name) => IsSurelyOfQueue(name) || Work().IsMatch(name);

    /// <summary>Leaves out names such as <c>task:7</c>, which a cache may have too.</summary>
    public static bool IsSurelyOfQueue(string name) => Queue().IsMatch(name);

    /// <summary>The last word that names a state decides. A queue's own name, as in <c>queue:history</c>, names none.</summary>
    public static JobState StateOf(string name)
    {
        var words = Word().Matches(OwnName().Replace(name, "${library}"));
        return words.Select(word => StateNamed(word.Value.ToLowerInvariant())).LastOrDefault(state => state is not null)
            ?? JobState.Waiting;
    }

    public static bool IsLock(string name) => Lock().IsMatch(name);

    private static JobState? StateNamed(string word) => word switch
    {
        "wait" or "waiting" or "paused" or "prioritized" or "pending" or "active" => JobState.Waiting,
        "delayed" or "deferred" or "schedule" or "scheduled" or "repeat" or "retry" or "dq" => JobState.Scheduled,
        "failed" or "dead" or "archived" => JobState.Failed,
        "completed" or "finished" or "succeeded" or "done" or "log" or "logs" or "metrics" or "history" => JobState.Finished,
        _ => null,
    };

    [GeneratedRegex(
        "queue|^bq:|(?:^|[^a-z])(?:bull|bullmq|celery|unacked|resque|sidekiq|asynq|rq|arq|huey|dramatiq|hangfire)(?:$|[^a-z])",
        Options)]
    private static partial Regex Queue();

    // Sidekiq's sorted sets have names of one word.
    [GeneratedRegex(@"(?:^|[^a-z])(?:jobs?|tasks?|wait|waiting|outbox)(?:$|[^a-z])|^(?:schedule|retry|dead)\z", Options)]
    private static partial Regex Work();

    [GeneratedRegex("(?<library>(?:^|[^a-z])(?:queues?|bull|bullmq|bq|asynq|rq:[a-z]+)):[^:]+", Options)]
    private static partial Regex OwnName();

    [GeneratedRegex("[a-z]+", Options)]
    private static partial Regex Word();

    [GeneratedRegex("(?:^|[^a-z])(?:locks?|redlock|mutex)(?:$|[^a-z])", Options)]
    private static partial Regex Lock();
}
