namespace RedisInfra.Backups;

/// <summary>Refuses a value that cannot be split, and whose <c>RESTORE</c> could block a primary until it is failed over.</summary>
internal static class BlockingValues
{
    // These rates are cautious estimates, in bytes per second.
    private const double ParsingRate = 20e6;
    private const double CopyingRate = 200e6;

    /// <exception cref="BackupException">The value is too large for the deployment's failover timeout.</exception>
    public static void Refuse(RdbEntry entry, TargetFacts target)
    {
        if (target.FailoverTimeout == TimeSpan.Zero || entry.Kind is not (ValueKind.Opaque or ValueKind.Stream))
            return;
        var bytes = Math.Max(entry.Value.Length, entry.Size.Bytes);
        var seconds = bytes / (IsOnlyCopied(entry) ? CopyingRate : ParsingRate);
        if (seconds <= target.FailoverTimeout.TotalSeconds)
            return;
        var setting = target.IsCluster ? "failover.nodeTimeout" : "failover.downAfter";
        throw new BackupException(
            $"{target.Name}: the key {entry.QuotedKey} has {bytes >> 20} MiB that cannot be written in pieces, so it could block its "
            + $"primary until a failover. Set `{setting}` to {(long)Math.Ceiling(seconds)}s or more for the load, and deploy [value-too-large]");
    }

    // Bloom filters, cuckoo filters and count-min sketches are plain arrays of bytes.
    private static bool IsOnlyCopied(RdbEntry entry) =>
        entry.Type == RdbType.Module && entry.ModuleTypeName is "MBbloom--" or "MBbloomCF" or "CMSk-TYPE";
}
