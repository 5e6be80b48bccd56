using System.Text.Json;
using RedisInfra.Backups;

namespace RedisInfra.DayTwo;

/// <summary>What a location holds of a stack.</summary>
/// <param name="Backups">Newest first.</param>
internal sealed record BackupListing(List<BackupManifest> Backups, List<ArchiveListing> Archives)
{
    /// <summary>Begins the verifier's line for an archive. The lines of manifests have no prefix.</summary>
    private const string ArchivePrefix = "archive ";

    /// <param name="deployment">Null for all.</param>
    /// <param name="withArchives">Whether to list the archives too.</param>
    public static async Task<BackupListing> ReadAsync(
        IBackupStore store, string stack, string? deployment, bool withArchives, Action<string> warn, CancellationToken stop)
    {
        var backups = await new BackupCatalog(store, warn).ListAsync(deployment is null ? $"{stack}/" : BackupManifest.PathOf(stack, deployment), stop);
        if (!withArchives)
            return new([.. backups], []);

        var archives = new List<ArchiveListing>();
        foreach (var ofDeployment in backups.GroupBy(backup => backup.Deployment, StringComparer.Ordinal))
            archives.AddRange(await ArchiveListing.ReadAllAsync(store, [.. ofDeployment], warn, stop));

        return new([.. backups], archives);
    }

    public static BackupListing Merge(IReadOnlyCollection<BackupListing> listings) => new(
        [.. BackupClock.NewestFirst(listings.SelectMany(listing => listing.Backups))],
        [.. listings.SelectMany(listing => listing.Archives).OrderBy(archive => archive.Deployment, StringComparer.Ordinal)]);

    /// <summary>Reads <see cref="ToLines"/> from a pod's log, in which every other line is a warning.</summary>
    public static BackupListing Parse(string log, Action<string> warn)
    {
        var listing = new BackupListing([], []);
        foreach (var line in log.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            if (line[0] == '{')
                listing.Backups.Add(JsonSerializer.Deserialize<BackupManifest>(line, JsonSerializerOptions.Web)!);
            else if (line.StartsWith(ArchivePrefix + '{', StringComparison.Ordinal))
                listing.Archives.Add(JsonSerializer.Deserialize<ArchiveListing>(line[ArchivePrefix.Length..], JsonSerializerOptions.Web)!);
            else
                warn(line);
        }

        return listing;
    }

    public IEnumerable<string> ToLines() =>
    [
        .. Backups.Select(backup => JsonSerializer.Serialize(backup, JsonSerializerOptions.Web)),
        .. Archives.Select(archive => ArchivePrefix + JsonSerializer.Serialize(archive, JsonSerializerOptions.Web)),
    ];
}
