using System.Globalization;
using RedisInfra.Backups;
using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>Formats backups for the terminal.</summary>
internal static class BackupText
{
    public static Table Of(IEnumerable<BackupManifest> backups)
    {
        var table = new Table().Border(TableBorder.None).AddColumns("Backup", "Deployment", "Topology", "Redis");
        foreach (var title in new[] { "Keys", "Size" })
            table.AddColumn(new TableColumn(title).RightAligned());
        foreach (var backup in backups)
            table.AddRow(backup.Id, backup.Deployment, backup.Topology, backup.Server, BackupSummary.KeysOf(backup), BackupSummary.SizeOf(backup));
        return table;
    }

    /// <summary>Returns plain lines, so that a narrow terminal does not break the times that the user copies.</summary>
    public static IEnumerable<string> LinesOf(ArchiveListing archive)
    {
        yield return "";
        yield return archive.Ranges.IsEmpty
            ? $"{archive.Deployment}: its archive has no moment that can be restored"
            : $"{archive.Deployment}: `restore --at` can restore any moment";
        foreach (var range in archive.Ranges)
        {
            var keys = range.Keys?.ToString("#,0", CultureInfo.InvariantCulture);
            yield return $"  from {MomentText.Of(range.From)} to {MomentText.Of(range.To)}, with {keys} keys at the end";
        }

        foreach (var flush in archive.Flushes)
        {
            var cause = flush.ByRestore ? "a restore or an import replaced the keys" : flush.Command;
            var shards = flush.Slots is null ? "" : $"only the slots {flush.Slots} were emptied; ";
            yield return $"  {shards}just before {cause}: --at {MomentText.Of(flush.At)}";
        }
    }
}
