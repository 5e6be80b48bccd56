namespace RedisInfra.Chaos.Paired;

/// <summary>Replicates from a node as a migration tool does. It has no port, and no partition separates it from that node.</summary>
internal static class Follower
{
    /// <summary>Starts the follower, which ends with the run's namespaces, and waits until it has synchronized.</summary>
    public static async Task AttachAsync(StageNode source, string logDirectory)
    {
        var directory = Directory.CreateDirectory("follower").FullName;
        var configuration = Path.Combine(directory, "redis.conf");
        var login = source.Files.Password is { } password ? $"masteruser operator\nmasterauth {password}" : "";
        await File.WriteAllTextAsync(configuration, $"""
            dir "{directory}"
            logfile "{logDirectory}/follower.log"
            daemonize yes
            pidfile pid
            port 0
            unixsocket socket
            replicaof 127.0.0.1 {source.Port}
            {login}
            """);
        await Tool.RunCheckedAsync("redis-server", configuration);
        await Shard.ExpectAsync([source], "INFO replication", info => info.Contains(",port=0,state=online"));
    }
}
