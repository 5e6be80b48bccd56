using RedisInfra.Topology;
using static System.FormattableString;

namespace RedisInfra.Verification;

/// <summary>Finds out whether a primary rejects writes, without writing.</summary>
internal static class WriteHealth
{
    /// <summary>A script with a shebang and no flags counts as a write. The server rejects it whenever it would reject a write.</summary>
    public const string Probe = "#!lua\nreturn 1";

    private const double FullShare = 0.98;

    /// <summary>A <c>volatile-*</c> policy has little left to evict once no more than this share of the keys has a TTL.</summary>
    private const double LowTtlShare = 0.1;

    private static readonly Dictionary<string, string> s_remedies = new(StringComparer.Ordinal)
    {
        ["MISCONF"] = "Free disk space, or fix the error in the node's log",
        ["OOM"] = "Raise memory.limit, or delete keys",
        ["NOREPLICAS"] = "Start its replicas, or repair their links",
    };

    public static async Task<IEnumerable<StatusProblem>> FindProblemsAsync(IRedisNodes nodes, RunningNode primary, InfoReply info)
    {
        try
        {
            await nodes.TextAsync(primary, Login.Operator, "EVAL", Probe, "0");
        }
        catch (RedisNodeException e) when (!e.Refused)
        {
            return [new(
                $"{primary.Name} does not complete writes, which may be paused: {e.Reason}",
                Code: "writes-blocked",
                primary.Name)];
        }
        catch (RedisNodeException e)
        {
            // Report only the errors that reject writes. Other errors concern the probe script itself.
            var error = e.Reason.Split(' ')[0];
            if (RemedyFor(error, info) is { } remedy)
                return [Rejection(primary, error, $"rejects writes: \"{e.Reason}\". {remedy}")];
        }

        return FindMemoryProblems(primary, info);
    }

    /// <summary>Returns the server's error, followed by its remedy if it is one that rejects writes.</summary>
    public static string WithRemedy(string error) =>
        s_remedies.TryGetValue(error.Split(' ')[0], out var remedy) ? $"{error.TrimEnd('.')}. {remedy}" : error;

    public static string DescribeFull(RunningNode primary) =>
        $"{primary.Name} is full, and rejects writes with OOM. {s_remedies["OOM"]} [writes-rejected]";

    /// <summary>Reports a nearly full primary that has returned OOM errors. Its memory use varies with client buffers, so the probe alone can pass.</summary>
    public static IEnumerable<StatusProblem> FindMemoryProblems(RunningNode primary, InfoReply info)
    {
        var used = info.Number("used_memory") - (info.Number("mem_not_counted_for_evict") ?? 0);
        var limit = info.Number("maxmemory");
        var rejected = InfoReply.ParseNested(info["errorstat_OOM"]).Number("count");
        var isFull = limit > 0 && used >= limit * FullShare;
        if (isFull && rejected > 0 && CannotEvict(primary, info))
        {
            var text = Invariant($"uses {used} of its {limit} bytes and has rejected {rejected} writes with OOM");
            yield return Rejection(primary, "OOM", $"{text}. {RemedyFor("OOM", info)}");
        }
    }

    private static StatusProblem Rejection(RunningNode primary, string error, string text) =>
        new($"{primary.Name} {text}", Code: "writes-rejected", primary.Name) { Error = error };

    // The error count is never reset, so it alone would also report a cache that has keys to evict again.
    private static bool CannotEvict(RunningNode primary, InfoReply info)
    {
        if (!EvictsOnlyKeysWithTtl(info))
            return info["maxmemory_policy"] is "noeviction";
        var count = KeyCount.Of(primary, info);
        return count.Expiring <= count.Keys * LowTtlShare;
    }

    private static bool EvictsOnlyKeysWithTtl(InfoReply info) => info["maxmemory_policy"].StartsWith("volatile-", StringComparison.Ordinal);

    private static string? RemedyFor(string errorCode, InfoReply info) => errorCode switch
    {
        "OOM" when info["maxmemory_policy"] is "noeviction" => "Raise memory.limit, delete keys, or set an eviction policy in memory.policy",
        "OOM" when EvictsOnlyKeysWithTtl(info) =>
            $"Its policy {info["maxmemory_policy"]} evicts only keys that have a TTL. Give keys a TTL, delete keys, raise memory.limit, "
            + "or set memory.policy to allkeys-lru if any key may be evicted",
        _ => s_remedies.GetValueOrDefault(errorCode),
    };
}
