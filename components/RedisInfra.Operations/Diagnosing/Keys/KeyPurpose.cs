using System.Text.RegularExpressions;

namespace RedisInfra.Operations;

/// <summary>Recognizes the names that job queues and locks have in the common libraries.</summary>
internal static partial class KeyPurpose
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.NonBacktracking;

    public static bool IsOfQueue(string name) => IsSurelyOfQueue(name) || Work().IsMatch(name);

    /// <summary>Leaves out names such as <c>task:7</c>, which a cache may have too.</summary>
    public static bool IsSurelyOfQueue(string name) => Queue().IsMatch(name);

    /// <summary>Returns whether a queue's key holds jobs that no worker is meant to take now.</summary>
    public static bool IsSetAside(string name) => SetAside().IsMatch(name);

    public static bool IsLock(string name) => Lock().IsMatch(name);

    [GeneratedRegex("queue|(?:^|[^a-z])(?:bull|bullmq|celery|resque|sidekiq|asynq|rq)(?:$|[^a-z])", Options)]
    private static partial Regex Queue();

    [GeneratedRegex("(?:^|[^a-z])(?:jobs?|tasks?|wait|waiting|outbox)(?:$|[^a-z])", Options)]
    private static partial Regex Work();

    [GeneratedRegex("(?:^|[^a-z])(?:completed|finished|succeeded|done|failed|dead|archived|delayed|scheduled?|repeat|logs?|metrics|history)(?:$|[^a-z])", Options)]
    private static partial Regex SetAside();

    [GeneratedRegex("(?:^|[^a-z])(?:locks?|redlock|mutex)(?:$|[^a-z])", Options)]
    private static partial Regex Lock();
}
