namespace RedisInfra.Backups;

/// <summary>Converts each value to an RDB version that the deployment can read, or explains why the value cannot be converted.</summary>
/// <param name="converts">Whether the user has allowed values to be converted.</param>
internal sealed class FormatAdapter(TargetFacts target, IKeySource source, bool converts)
{
    private int? _convertedFormat;

    /// <summary>Converts a value even without <c>--convert</c>, so that the error suggests that flag only if every key can be converted.</summary>
    /// <exception cref="BackupException">The deployment's servers cannot hold the value.</exception>
    public RdbEntry Adapt(RdbEntry entry)
    {
        if (entry.Key is null || entry.IsSkipped || RdbFormat.CanRead(target.Format, entry.Format))
            return entry;
        // The types that Redis and Valkey share need no --convert, because Valkey 9 itself sends them to older replicas as RDB 11.
        var isSharedValkeyType = RdbFormat.IsValkey(entry.Format) && entry.Type <= RdbType.LastShared && target.Format >= RdbFormat.LastShared;
        if (!isSharedValkeyType)
            _convertedFormat = entry.Format;
        try
        {
            var isBlessed = entry.IsBlessed && RdbFormat.CanRead(target.Format, RdbFormat.Redis812);
            return entry with { Value = RdbConverter.Convert(entry, target.Format), MeasuredSize = null, IsBlessed = isBlessed };
        }
        catch (NotSupportedException e)
        {
            throw Refusal(entry.Format, $"The key {entry.QuotedKey} can't be converted, because it is {e.Message}. Remove such keys at the source");
        }
    }

    /// <exception cref="BackupException">A value needed a conversion that the user has not allowed.</exception>
    public void RequirePermission()
    {
        if (_convertedFormat is { } format && !converts)
            throw Refusal(format, $"Add --convert to rewrite the values for {target.Server}");
    }

    private BackupException Refusal(int format, string remedy)
    {
        var origin = source.Facts.Server?.ToString() ?? (RdbFormat.IsValkey(format) ? "Valkey" : "Redis");
        var mismatch = $"{target.Name}: runs {target.Server}, but the data is from {origin} (RDB version {format})";
        var upgradeHelps = format <= RdbFormat.LastShared || RdbFormat.IsValkey(format) == target.Server.IsValkey;
        return new(upgradeHelps
            ? $"{mismatch}, whose format is newer. {remedy}, or upgrade the deployment first [rdb-too-new]"
            : $"{mismatch}, and the two formats are incompatible. {remedy}, or choose a deployment that runs {origin} [rdb-incompatible]");
    }
}
