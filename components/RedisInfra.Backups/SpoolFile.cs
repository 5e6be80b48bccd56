namespace RedisInfra.Backups;

/// <summary>Creates temporary files. Each is unlinked at once, so that even a killed process leaves no data behind.</summary>
internal static class SpoolFile
{
    public static FileStream Create() => WrapErrors(() =>
    {
        var path = Path.GetTempFileName(); // readable only by its owner
        var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
        File.Delete(path);
        return file;
    });

    public static T WrapErrors<T>(Func<T> access)
    {
        try
        {
            return access();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{Path.GetTempPath()}: can't hold a temporary copy of the source ({e.Message}); set TMPDIR to a directory with room for it [temporary-copy-failed]", e);
        }
    }
}
