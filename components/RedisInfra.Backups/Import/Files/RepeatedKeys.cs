using System.IO.Hashing;

namespace RedisInfra.Backups;

/// <summary>Finds a key that a source has twice. It keeps eight bytes for each key, and reads the source again if they do not fit at once.</summary>
internal static class RepeatedKeys
{
    /// <summary>Among this many equal hashes, chance explains at most a few.</summary>
    private const int MaxSuspects = 1000;

    /// <param name="read">Lists each key with its file, the same on every call.</param>
    /// <param name="mostHashes">How many hashes fit into memory.</param>
    public static (DatabaseKey Key, string First, string Second)? Find(Func<IEnumerable<(RdbEntry Entry, string Path)>> read, long keys, long mostHashes)
    {
        var passes = (keys / mostHashes) + 1;
        // The spare room is for a pass that gets more than its share.
        var hashes = new List<ulong>((int)(keys / passes * 1.01));
        var suspects = new HashSet<ulong>();
        for (var pass = 0L; pass < passes && suspects.Count < MaxSuspects; pass++)
        {
            hashes.Clear();
            hashes.AddRange(read().Select(key => HashOf(key.Entry)).Where(hash => hash % (ulong)passes == (ulong)pass));
            hashes.Sort();
            suspects.UnionWith(hashes.Where((hash, index) => index > 0 && hashes[index - 1] == hash).Take(MaxSuspects));
        }

        if (suspects.Count == 0)
            return null;
        var paths = new Dictionary<DatabaseKey, string>();
        foreach (var (entry, path) in read().Where(key => suspects.Contains(HashOf(key.Entry))))
        {
            var key = DatabaseKey.Of(entry);
            if (!paths.TryAdd(key, path))
                return (key, paths[key], path);
        }

        return null;
    }

    private static ulong HashOf(RdbEntry entry) => XxHash3.HashToUInt64(entry.Key, seed: entry.Database);
}
