namespace RedisInfra.Backups;

/// <summary>Chooses the fastest commands that write whole values. Each command may be repeated.</summary>
internal static class WholeKeyCommands
{
    public const string SetAllIfAbsent = "MSETNX";

    // Together these keep a command below the lowest `client-query-buffer-limit`.
    private const int MaxGroupedKeys = 500;
    private const int MaxShortLength = 512;

    private static readonly byte[] s_absoluteTtl = [.. "ABSTTL"u8];
    private static readonly byte[] s_replace = [.. "REPLACE"u8];
    private static readonly byte[] s_expiresAt = [.. "PXAT"u8];
    private static readonly byte[] s_ifAbsent = [.. "NX"u8];

    /// <param name="groupsKeys">False for a cluster, which refuses a command with keys of several hash slots.</param>
    public static List<KeyCommand> For(List<RdbEntry> entries, bool replaces, bool groupsKeys)
    {
        var commands = new List<KeyCommand>(entries.Count);
        var grouped = new List<RdbEntry>();
        foreach (var entry in entries)
        {
            if (entry is not { Type: RdbType.Text, Key.Length: <= MaxShortLength, Size.Bytes: <= MaxShortLength })
                commands.Add(Restore(entry, replaces));
            else if (groupsKeys && entry.ExpiresAt is null)
                grouped.Add(entry);
            else
                commands.Add(Set(entry, replaces));
        }

        var groups = grouped.GroupBy(entry => entry.Database).SelectMany(database => database.Chunk(MaxGroupedKeys));
        commands.AddRange(groups.Select(group => SetAll(group, replaces)));
        return commands;
    }

    public static KeyCommand Restore(RdbEntry entry, bool replaces)
    {
        byte[][] arguments = [Digits.Of(entry.ExpiresAt ?? 0), entry.Value, s_absoluteTtl];
        return new(entry.Database, "RESTORE", entry.Key!, replaces ? [.. arguments, s_replace] : arguments);
    }

    private static KeyCommand Set(RdbEntry entry, bool replaces)
    {
        var text = ValueElements.TextOf(entry);
        byte[][] arguments = (entry.ExpiresAt, replaces) switch
        {
            (null, true) => [text],
            (null, false) => [text, s_ifAbsent],
            ({ } at, true) => [text, s_expiresAt, Digits.Of(at)],
            ({ } at, false) => [text, s_expiresAt, Digits.Of(at), s_ifAbsent],
        };
        return new(entry.Database, "SET", entry.Key!, arguments);
    }

    private static KeyCommand SetAll(RdbEntry[] entries, bool replaces)
    {
        var pairs = new byte[2 * entries.Length][];
        for (var i = 0; i < entries.Length; i++)
        {
            pairs[2 * i] = entries[i].Key!;
            pairs[(2 * i) + 1] = ValueElements.TextOf(entries[i]);
        }

        return new(entries[0].Database, replaces ? "MSET" : SetAllIfAbsent, pairs[0], pairs[1..]);
    }
}
