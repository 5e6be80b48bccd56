namespace RedisInfra.Topology;

/// <summary>How Prometheus learns of the archiver. The servers count a command that it sends, so it needs no port and no scrape job of its own.</summary>
internal static class ArchiveHeartbeat
{
    /// <summary>The command that it sends every few seconds while the archive is current and restorable, as the server's statistics name it.</summary>
    public const string Command = "client|trackinginfo";

    private const int LookBackSeconds = 3600;

    /// <summary>Returns the PromQL for the seconds since the last heartbeat, up to an hour.</summary>
    public static string SecondsSince(WatchedDeployment d)
    {
        var heartbeats = d["redis_commands_total", $"cmd=\"{Command}\""];
        // The last two samples suffice unless the scrapes are more frequent than the heartbeats.
        var hasGrown = $"irate({heartbeats}[3m]) > 0 or increase({heartbeats}[20s]) > 0";
        var last = $"max(max_over_time(timestamp({hasGrown})[{LookBackSeconds}s:15s]))";
        // A new deployment gets some minutes for its first base.
        var wasRunning = $"count({d["up"]} offset 10m)";
        return $"(time() - {last} or {LookBackSeconds} * ({wasRunning} > bool 0))";
    }
}
