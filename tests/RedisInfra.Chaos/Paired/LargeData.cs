using System.Security.Cryptography;

namespace RedisInfra.Chaos.Paired;

/// <summary>Makes a few keys load and save as slowly as gigabytes do. The server sleeps after each key.</summary>
internal static class LargeData
{
    public const int SyncSeconds = SaveSeconds + LoadSeconds;

    // Both outlast the default detection time.
    private const int LoadSeconds = 6, SaveSeconds = 10;

    // The load delay also applies to each write in an AOF, so there must be many more keys than a history has writes.
    private const int Keys = 2000;

    private static readonly string s_saveDelay = $"rdb-key-save-delay {SaveSeconds * 1_000_000 / Keys}";

    /// <summary>Sets the delays, and allows the command of <see cref="Saturation"/>, before the nodes start.</summary>
    public static Task ConfigureAsync(IEnumerable<StageNode> nodes)
    {
        string[] directives =
        [
            s_saveDelay,
            $"key-load-delay {LoadSeconds * 1_000_000 / Keys}",
            // By default a loading server answers after every 2 MB, so it would be silent throughout this load.
            "loading-process-events-interval-bytes 1024",
            "enable-debug-command local",
        ];
        return Task.WhenAll(nodes.Where(node => !node.Files.IsSentinel).Select(node => node.AddDirectivesAsync(directives)));
    }

    /// <summary>Writes the keys, and puts them into each node's snapshot and the base of its AOF, if it has them.</summary>
    public static async Task FillAsync(Shard shard)
    {
        var pairs = Enumerable.Range(0, Keys).Select(n => $"{ShardWriter.Key}{n} {RandomNumberGenerator.GetHexString(200)}");
        foreach (var batch in pairs.Chunk(100))
            await SendAsync([shard.Nodes[0]], $"MSET {string.Join(' ', batch)}");
        await Shard.ExpectAsync(shard.Nodes, $"DEBUG OBJECT {ShardWriter.Key}{Keys - 1}", IsSuccess);

        await SendAsync(shard.Nodes, "CONFIG SET rdb-key-save-delay 0");
        if (await shard.Nodes[0].Link.AskAsync("CONFIG GET save") != "save\n")
            await SendAsync(shard.Nodes, "SAVE");
        if (await shard.Nodes[0].Link.AskAsync("CONFIG GET appendonly") == "appendonly\nyes")
            await SendAsync(shard.Nodes, "BGREWRITEAOF");
        await Task.WhenAll(shard.Nodes.Select(node => node.AwaitRewriteAsync()));
        await SendAsync(shard.Nodes, $"CONFIG SET {s_saveDelay}");
    }

    private static Task SendAsync(IEnumerable<StageNode> nodes, string command) => Shard.ExpectAsync(nodes, command, IsSuccess);

    private static bool IsSuccess(string reply) => reply.StartsWith('+');
}
