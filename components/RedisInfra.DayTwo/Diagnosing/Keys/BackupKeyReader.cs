using Amazon.Runtime;
using Azure;
using RedisInfra.Backups;

namespace RedisInfra.DayTwo;

/// <summary>Measures every key of a backup, without a server and without keeping a value.</summary>
internal static class BackupKeyReader
{
    private const string MeaningOfBytes =
        "A size from a backup is the length of the key's name and stored value without compression; the key takes more in memory.";

    public static async Task<KeyProfile> ReadAsync(IBackupStore store, BackupManifest backup, CancellationToken stop)
    {
        var profile = new KeyProfileBuilder();
        List<string> limits = [MeaningOfBytes];
        try
        {
            await new BackupSource(store, backup).VerifyAsync(stop);
            foreach (var shard in backup.Shards)
            {
                await using var file = await store.ReadAsync($"{backup.Path}/{shard.Name}", stop);
                await Task.Run(() => AddKeys(file, shard.Node, backup.At, profile, stop), stop);
            }
        }
        catch (Exception e) when (IsUnreadable(e))
        {
            limits.Add($"Keys are missing, because the backup cannot be read: {e.Message.Split('\n')[0]}.");
        }

        return profile.Build(limits) with { Source = backup.Path };
    }

    private static void AddKeys(Stream file, string node, DateTimeOffset taken, KeyProfileBuilder profile, CancellationToken stop)
    {
        foreach (var entry in new RdbReader(file).Read(values: false))
        {
            stop.ThrowIfCancellationRequested();
            if (entry.Key is not { } name)
                continue;
            var elements = ElementsOf(entry);
            var scores = entry.Type == RdbType.SortedSet ? sizeof(double) * entry.Size.Strings : 0;
            var bytes = name.Length + entry.Size.Bytes + scores;
            var ttl = entry.ExpiresAt - taken.ToUnixTimeMilliseconds();
            var key = new MeasuredKey(name, TypeOf(entry), bytes, HasTtl: ttl is not null)
            {
                Elements = elements,
                TtlMilliseconds = LongTtl.IsLong(ttl) ? ttl : null,
            };
            profile.Add(key, node, entry.Database, weight: 1);
        }
    }

    private static string TypeOf(RdbEntry entry) => entry.Kind switch
    {
        ValueKind.Text => "string",
        ValueKind.List => "list",
        ValueKind.Set => "set",
        ValueKind.SortedSet => "zset",
        ValueKind.Hash => "hash",
        ValueKind.Stream => "stream",
        _ => entry.Type == RdbType.Module ? "module" : "other",
    };

    // Lists, streams and small collections pack their elements, which would have to be decoded.
    private static long? ElementsOf(RdbEntry entry) => entry.Type switch
    {
        RdbType.Set or RdbType.SortedSet => entry.Size.Strings,
        RdbType.Hash or RdbType.RedisHashWithTtls or RdbType.ValkeyHashWithTtls => entry.Size.Strings / 2,
        _ => null,
    };

    private static bool IsUnreadable(Exception e) => e
        is BackupException or InvalidDataException or NotSupportedException
        or IOException or RequestFailedException or AmazonClientException;
}
