namespace RedisInfra.Backups;

/// <summary>Keeps room for the nodes on this machine's disks, because a node that cannot write its files refuses writes.</summary>
/// <param name="neededByNodes">Returns the bytes by which the nodes' files can grow, or null if the nodes are on other machines.</param>
internal sealed class DiskReserve(Func<long?> neededByNodes)
{
    /// <summary>Redis does not rewrite a smaller AOF.</summary>
    private const long LeastAofBytes = 64 * 1024 * 1024;

    private const long LargestMargin = 1024 * 1024 * 1024;

    /// <summary>An AOF doubles before it is rewritten, and the rewrite is another copy.</summary>
    public static long NeededBy(int nodes, long largestUsedMemory) => nodes * (LeastAofBytes + (2 * largestUsedMemory));

    /// <summary>At most half of a disk is reserved, because it may not be the nodes' disk at all.</summary>
    public static long Of(long diskBytes, long neededByNodes) =>
        Math.Min(diskBytes / 2, neededByNodes + Math.Min(diskBytes / 10, LargestMargin));

    /// <summary>Returns why that many bytes must not be added to the directory, or null.</summary>
    public string? FindShortage(string directory, long bytes)
    {
        var existing = new DirectoryInfo(directory);
        var isWindowsShare = existing.FullName.StartsWith(@"\\", StringComparison.Ordinal);
        if (neededByNodes() is not { } needed || isWindowsShare)
            return null;
        while (existing is { Exists: false, Parent: { } parent })
            existing = parent;
        try
        {
            var disk = new DriveInfo(existing.FullName);
            var (free, reserve) = (disk.AvailableFreeSpace, Of(disk.TotalSize, needed));
            return reserve == 0 || free - bytes >= reserve
                ? null
                : $"the disk of {directory} has {free >> 20} MiB free, and {reserve >> 20} MiB are left for the nodes. "
                    + "Free some space, lower `backup.archiveDays`, or move `backup.to`";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"the free space of {directory} cannot be read: {e.Message}";
        }
    }
}
