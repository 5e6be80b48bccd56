using RedisInfra.Topology;

namespace RedisInfra.Backups;

/// <summary>Checks that each primary of a deployment has the source's function libraries. Others may exist, because an import keeps them.</summary>
internal static class LibraryComparison
{
    private const int MaxListed = 20;

    /// <exception cref="BackupException">A library is missing or differs, or the source refuses to show its libraries.</exception>
    public static async Task RunAsync(SourceDeployment source, TargetFacts target)
    {
        if (await source.ReadLibrariesAsync() is not { Names.Count: > 0 } theirs)
            return;
        var different = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var shard in target.Shards)
        {
            var ours = new FunctionLibraries();
            if (target.HasFunctions)
                ours.AddDump((byte[])(await shard.Server.ExecuteAsync("FUNCTION", "DUMP"))!);
            foreach (var (name, code) in theirs.Names.Zip(theirs.Code))
            {
                if (!ours.Code.Any(found => found.AsSpan().SequenceEqual(code)))
                    different.Add(name);
            }
        }

        if (different.Count == 0)
            return;
        throw new BackupException(
            $"{target.Name}: these function libraries of the source are missing or differ: {ShortList.Of(different, MaxListed)}. Load them with "
            + $"FUNCTION LOAD REPLACE. To compare only the keys, add {LeaveOut.OptionsFor(DataParts.Functions)} [data-differs]");
    }
}
