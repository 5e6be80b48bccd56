using System.Runtime.CompilerServices;

namespace RedisInfra.Backups;

/// <summary>A backup that is read with a pattern, without its function libraries.</summary>
internal sealed class MatchingSource(BackupSource whole, bool overwrites) : IKeySource
{
    // Only a restore with the same name resumes an interrupted one, and one that keeps existing keys would not finish one that replaces them.
    public string Name => $"{whole.Name} --match '{whole.Pattern!.Text}'{(overwrites ? " --overwrite" : "")}";

    public bool IsLive => whole.IsLive;

    public SourceFacts Facts => whole.Facts with { ListsLibraries = false };

    /// <summary>The number of matching keys. Known after a complete read.</summary>
    public long Keys { get; private set; }

    /// <exception cref="BackupException">No key matches.</exception>
    public async IAsyncEnumerable<RdbEntry> ReadAsync(Func<DateTimeOffset> now, [EnumeratorCancellation] CancellationToken stop)
    {
        Keys = 0;
        await foreach (var entry in whole.ReadAsync(now, stop))
        {
            if (entry.Key is null)
                continue;
            if (entry.EndsKey && !entry.IsSkipped)
                Keys++;
            yield return entry;
        }

        if (Keys == 0)
            throw new BackupException($"{Name}: no key matches, so nothing was changed; check the pattern, or pass --backup with a backup from before the keys were deleted [no-key-matches]");
    }
}
