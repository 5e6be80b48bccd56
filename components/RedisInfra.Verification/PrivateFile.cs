using System.Security.AccessControl;

namespace RedisInfra.Verification;

/// <summary>Creates, replaces and deletes files that only their owner may access: by file mode, or on Windows by ACL.</summary>
internal static class PrivateFile
{
    public const string TemporarySuffix = ".new";

    private const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const int MoveAttempts = 50;

    private static readonly TimeSpan s_movePause = TimeSpan.FromMilliseconds(100);

    public static void CreateDirectory(string path)
    {
        if (!OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path, Mode | UnixFileMode.UserExecute);
        }
        else if (new DirectoryInfo(path) is { Exists: false } directory)
        {
            directory.Parent?.Create(); // as on Unix, only the last directory is private
            directory.Create(OwnerOnlyAcl.ForDirectory());
        }
    }

    public static FileStream Open(string path, FileMode mode, FileShare share = FileShare.Read) => OperatingSystem.IsWindows()
        ? new FileInfo(path).Create(mode, FileSystemRights.Read | FileSystemRights.Write, share, bufferSize: 1, FileOptions.None, OwnerOnlyAcl.ForFile())
        : new(path, new FileStreamOptions { Mode = mode, Access = FileAccess.ReadWrite, Share = share, UnixCreateMode = Mode, BufferSize = 0 });

    /// <summary>Reads a file that another run may have open for writing. Windows refuses that to <see cref="File.ReadAllBytes"/>.</summary>
    public static byte[] Read(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var content = new MemoryStream();
        file.CopyTo(content);
        return content.ToArray();
    }

    /// <summary>Deletes the file, and the temporary file that a crash in <see cref="Replace"/> may have left.</summary>
    public static void Delete(string path)
    {
        File.Delete(path);
        File.Delete(path + TemporarySuffix);
    }

    /// <summary>Deletes a directory unless something is in it.</summary>
    public static void DeleteEmpty(string directory)
    {
        try
        {
            Directory.Delete(directory);
        }
        catch (IOException)
        {
            // The directory still holds another stack's files.
        }
    }

    /// <summary>Replaces the file atomically. A reader finds either the old or the new content, even after a crash.</summary>
    public static void Replace(string path, ReadOnlySpan<byte> content)
    {
        var temporary = path + TemporarySuffix;
        try
        {
            using (var file = Open(temporary, FileMode.Create))
            {
                file.Write(content);
                file.Flush(flushToDisk: true);
            }

            Move(temporary, path);
        }
        catch
        {
            File.Delete(temporary);
            throw;
        }
    }

    /// <summary>Replaces an existing file atomically, and leaves it accessible to the same users as before.</summary>
    public static void ReplaceKeepingAccess(string path, ReadOnlySpan<byte> content)
    {
        if (OperatingSystem.IsWindows())
        {
            // .NET writes only an ACL that was modified, so the one that was read is copied.
            var security = new FileSecurity();
            security.SetSecurityDescriptorBinaryForm(new FileInfo(path).GetAccessControl().GetSecurityDescriptorBinaryForm(), AccessControlSections.Access);
            Replace(path, content);
            new FileInfo(path).SetAccessControl(security);
        }
        else
        {
            var mode = File.GetUnixFileMode(path);
            Replace(path, content);
            File.SetUnixFileMode(path, mode);
        }
    }

    /// <summary>Renames a file over another. Windows refuses that while a reader or a virus scanner has either open, so it is tried for some seconds there.</summary>
    public static void Move(string source, string target)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                File.Move(source, target, overwrite: true);
                return;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException && OperatingSystem.IsWindows() && attempt < MoveAttempts)
            {
                Thread.Sleep(s_movePause);
            }
        }
    }
}
