using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Short strings of one database that have no TTL. One <c>MSET</c> writes them much faster than a <c>RESTORE</c> for each.</summary>
internal sealed class StringGroup
{
    // Together these keep a command below the lowest `client-query-buffer-limit`.
    private const int MaxKeys = 500;
    private const int MaxLength = 512;

    public List<RdbEntry> Entries { get; } = new(MaxKeys);

    public List<KeyValuePair<RedisKey, RedisValue>> Pairs { get; } = new(MaxKeys);

    /// <summary>Divides entries into groups, and those that need <c>RESTORE</c>.</summary>
    public static (List<StringGroup> Groups, List<RdbEntry> Others) Split(List<RdbEntry> entries)
    {
        var (groups, others) = (new List<StringGroup>(), new List<RdbEntry>());
        foreach (var entry in entries)
        {
            if (entry is not { Type: RdbType.Text, ExpiresAt: null, Key.Length: <= MaxLength, Value.Length: <= MaxLength }
                || TextOf(entry) is not { Length: <= MaxLength } text)
            {
                others.Add(entry);
                continue;
            }

            if (groups.Count == 0 || groups[^1].Entries.Count == MaxKeys || groups[^1].Entries[0].Database != entry.Database)
                groups.Add(new());
            groups[^1].Entries.Add(entry);
            groups[^1].Pairs.Add(new(entry.Key, text));
        }

        return (groups, others);
    }

    private static byte[] TextOf(RdbEntry entry)
    {
        var input = new RdbInput(entry.Value);
        input.Byte();
        return input.Text();
    }
}
