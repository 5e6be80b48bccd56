using System.Globalization;

namespace RedisInfra.Backups;

/// <summary>Collects the keys that a comparison could not decide, and fails the comparison unless the user has left them out.</summary>
internal sealed class ComparisonVerdict(string deployment, ImportRun run)
{
    // A few differences prove the point, but the user must check each undecided key in another way.
    private readonly ComparisonFindings _undecided = new(maxListed: 1000);
    private DataParts _parts;

    public void AddUndecided(DatabaseKey key, DataParts part, string reason)
    {
        _parts |= part;
        _undecided.Add(key, reason);
    }

    /// <summary>Reports the result of a comparison that has found no difference.</summary>
    /// <exception cref="BackupException">Keys are undecided, and the user has not left them out.</exception>
    public void Conclude(long keys)
    {
        var count = _undecided.Count;
        if (count > 0)
            run.Warn?.Invoke($"{deployment}: {count} keys are not proved equal, and may differ: {_undecided} [keys-not-compared]");
        if ((_parts & ~run.LeavesOut) is not DataParts.None and var unnamed)
        {
            var finding = $"the proof is incomplete, because the {count} keys in the warning may differ";
            throw new Omission(unnamed, finding, string.Join(". ", LeaveOut.Split(unnamed).Select(RemedyFor)), "[proof-incomplete]").Refusal(deployment);
        }

        var result = count == 0 ? "no difference" : $"the proof is incomplete, because the {count} keys in the warning were left out. The other keys match";
        run.Report?.Invoke(string.Create(CultureInfo.InvariantCulture, $"compared {keys:#,0} keys with the source: {result}"));
    }

    private static string RemedyFor(DataParts part) => part switch
    {
        DataParts.LargeKeys => "Add --large-keys for keys that are too large, which blocks the source while it serializes each",
        DataParts.ChangingKeys => "Compare keys that keep changing with `import --compare`, or when the writes have stopped",
        _ => "Compare a module's values with its own commands",
    };
}
