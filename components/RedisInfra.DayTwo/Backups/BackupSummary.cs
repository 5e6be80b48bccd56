using System.Globalization;
using RedisInfra.Backups;

namespace RedisInfra.DayTwo;

/// <summary>Describes a backup, or the result of a restore or an import, in one line.</summary>
internal static class BackupSummary
{
    /// <summary>Describes a backup's contents, such as <c>12,345 keys of 3 shards, 1.2 MB</c>.</summary>
    public static string Of(BackupManifest backup) =>
        $"{KeysOf(backup)} keys{(backup.Shards.Length == 1 ? "" : $" of {backup.Shards.Length} shards")}, {SizeOf(backup)}";

    public static string Of(KeyTally tally, TimeSpan elapsed)
    {
        var text = $"{Format(tally.Written)} keys";
        if (tally.Expired > 0)
            text += $"; {Format(tally.Expired)} more had expired";
        if (tally.Kept > 0)
            text += $"; {Format(tally.Kept)} more exist and were kept (--overwrite replaces them)";
        if (tally.Differing > 0)
            text += $", of which {Format(tally.Differing)} differ from the backup";
        if (tally.Followed > 0)
            text += $"; {Format(tally.Followed)} later changes were followed";
        return string.Create(CultureInfo.InvariantCulture, $"{text}, in {elapsed.TotalSeconds:0.0} s");
    }

    public static string KeysOf(BackupManifest backup) => backup.Keys?.ToString("#,0", CultureInfo.InvariantCulture) ?? "uncounted";

    public static string SizeOf(BackupManifest backup) => backup.Bytes switch
    {
        >= 1_000_000 => string.Create(CultureInfo.InvariantCulture, $"{backup.Bytes / 1e6:#,0.0} MB"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{backup.Bytes / 1e3:0.0} kB"),
    };

    private static string Format(long count) => count.ToString("#,0", CultureInfo.InvariantCulture);
}
