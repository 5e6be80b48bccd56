using System.Globalization;
using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>A file lock that prevents concurrent runs of one stack. The operating system releases it when the process exits, even after a crash.</summary>
internal sealed class StackLock : IDisposable
{
    /// <summary>The environment variable in which a run passes its process id to the Pulumi CLI, whose program then works under that run's lock.</summary>
    public const string HolderVariable = "REDISINFRA_LOCK_HOLDER";

    /// <summary>The error code for a lock that another run holds.</summary>
    public const string InUseCode = "stack-locked";

    private const string Unwritable = "state-unwritable";

    /// <summary>Joins a stack's name and a deployment's in the name of the deployment's lock. Neither name can contain it.</summary>
    private const char DeploymentSeparator = '@';

    /// <summary>The errors if another process holds the lock: EAGAIN on Linux and on macOS, and a sharing violation on Windows.</summary>
    private static readonly int[] s_held = [11, 35, unchecked((int)0x80070020)];

    private static readonly TimeSpan s_releaseTime = TimeSpan.FromSeconds(5);

    private readonly FileStream _file;
    private readonly string _directory;
    private readonly string _stack;
    private bool _isTemporary;
    private bool _isShared;

    /// <summary>The lock of the one deployment that a shared lock was taken for.</summary>
    private StackLock? _deployment;

    private StackLock(FileStream file, string directory, string stack) => (_file, _directory, _stack) = (file, directory, stack);

    /// <summary>Returns whether a Pulumi update in this process holds a lock. It notices its own end a moment late, so a run waits for it briefly.</summary>
    public static Func<string, string, bool> IsHeldByUpdate { get; set; } = (_, _) => false;

    /// <summary>This process's id, as the lock records it.</summary>
    public static string ThisProcess => Environment.ProcessId.ToString(CultureInfo.InvariantCulture);

    /// <exception cref="CommandException">Another run holds the lock, or the directory is not writable.</exception>
    public static StackLock Take(string directory, string stack) => Take(directory, stack, isShared: false);

    /// <summary>Takes the lock of a stack whose state is kept elsewhere. Releasing it leaves no file behind.</summary>
    /// <param name="warn">Called if the directory is not writable. The result is then null, because such a stack works in a read-only project.</param>
    /// <exception cref="CommandException">Another run holds the lock.</exception>
    public static StackLock? TakeTemporary(string directory, string stack, Action<string> warn) => TakeTemporary(directory, stack, isShared: false, warn);

    /// <summary>Locks one deployment. Runs that lock the whole stack are locked out too, but not those that lock another deployment.</summary>
    /// <inheritdoc cref="TakeTemporary(string, string, Action{string})"/>
    public static StackLock? TakeDeployment(string directory, string stack, string deployment, Action<string> warn)
    {
        if (TakeTemporary(directory, stack, isShared: true, warn) is not { } shared)
            return null;
        try
        {
            shared._deployment = TakeTemporary(directory, $"{stack}{DeploymentSeparator}{deployment}", warn);
            return shared;
        }
        catch
        {
            shared.Dispose();
            throw;
        }
    }

    /// <summary>Returns whether opening a file failed because another process has locked it.</summary>
    public static bool IsHeld(Exception e) => s_held.Contains(e.HResult);

    /// <summary>Returns the id of the process that took the lock last, or null if none is recorded.</summary>
    public static string? HolderOf(string directory, string stack)
    {
        try
        {
            return File.ReadAllText(HolderFile(directory, stack));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Releases the lock and removes its files.</summary>
    public void Delete()
    {
        // Delete the files before releasing the lock. Afterwards, another run may have locked them.
        PrivateFile.Delete(HolderFile(_directory, _stack));
        if (OperatingSystem.IsWindows())
            _file.Dispose(); // Windows deletes no open file, which also protects the lock of the next run
        try
        {
            File.Delete(LockFile(_directory, _stack));
        }
        catch (IOException e) when (IsHeld(e))
        {
            // The next run has taken the lock.
        }

        _file.Dispose();
    }

    public void Dispose()
    {
        _deployment?.Dispose();
        if (_isTemporary && Directory.Exists(_directory))
        {
            _isTemporary = false;
            if (_isShared)
                DeleteIfLastHolder();
            else
                Delete();
            GitIgnore.DeleteIfUnused(_directory);
        }

        _file.Dispose();
    }

    private static StackLock Take(string directory, string stack, bool isShared)
    {
        SpinWait.SpinUntil(() => !IsHeldByUpdate(directory, stack), s_releaseTime);
        FileStream? file = null;
        try
        {
            while (file is null)
                file = Open(directory, stack, isShared ? FileShare.ReadWrite : FileShare.None);

            // Every run takes a lock before it writes to the directory.
            GitIgnore.Set(directory, GitIgnore.Everything);

            // The holders of a shared lock are recorded with their deployments' locks.
            if (isShared)
                PrivateFile.Delete(HolderFile(directory, stack));
            else
                PrivateFile.Replace(HolderFile(directory, stack), Encoding.ASCII.GetBytes(ThisProcess));
            return new(file, directory, stack) { _isShared = isShared };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            file?.Dispose();
            if (file is null && IsHeld(e))
                throw HeldByOther(directory, stack);
            throw CommandException.Failed(
                Unwritable,
                $"{directory}: the state can't be written ({e.Message}): nothing was changed; check that the directory is writable and its disk is not full");
        }
    }

    private static StackLock? TakeTemporary(string directory, string stack, bool isShared, Action<string> warn)
    {
        try
        {
            var held = Take(directory, stack, isShared);
            held._isTemporary = true;
            return held;
        }
        catch (CommandException e) when (e.Code == Unwritable)
        {
            warn($"{directory}: is not writable, so other runs of stack '{stack}' are not locked out [lock-unavailable]");
            return null;
        }
    }

    private static CommandException HeldByOther(string directory, string name)
    {
        var subject = name.Split(DeploymentSeparator) is [var stack, var deployment] ? $"{deployment} of stack '{stack}'" : $"stack '{name}'";
        var holder = (HolderOf(directory, name) ?? HolderOfAnyDeployment(directory, name)) is { } pid ? $" (pid {pid})" : "";
        return CommandException.Failed(InUseCode, $"{subject} is in use by another run{holder}: wait for it to finish");
    }

    private static string? HolderOfAnyDeployment(string directory, string stack)
    {
        try
        {
            var newest = Directory.GetFiles(directory, $"{stack}{DeploymentSeparator}*.pid").MaxBy(File.GetLastWriteTimeUtc);
            return newest is null ? null : File.ReadAllText(newest);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    // If the file were deleted under another holder, an update could lock a new file beside it.
    private void DeleteIfLastHolder()
    {
        _file.Dispose();
        try
        {
            if (Open(_directory, _stack, FileShare.None) is { } file)
                new StackLock(file, _directory, _stack).Delete();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Another run has the lock.
        }
    }

    private static string LockFile(string directory, string stack) => Path.Combine(directory, $"{stack}.lock");

    private static string HolderFile(string directory, string stack) => Path.Combine(directory, $"{stack}.pid");

    /// <summary>
    /// Opens and locks the lock file. Returns null if the file was deleted meanwhile, because a lock on a deleted file excludes no other run.
    /// </summary>
    private static FileStream? Open(string directory, string stack, FileShare share)
    {
        // Outside the try: a directory that cannot be created, as under /proc, must not be retried for ever.
        PrivateFile.CreateDirectory(directory);
        try
        {
            var file = PrivateFile.Open(LockFile(directory, stack), FileMode.OpenOrCreate, share);
            if (!IsDeleted(file))
                return file;
            file.Dispose();
            return null;
        }
        catch (DirectoryNotFoundException)
        {
            return null;
        }
    }

    private static bool IsDeleted(FileStream file)
    {
        if (OperatingSystem.IsWindows())
            return false;
        if (!OperatingSystem.IsLinux())
            return File.GetCreationTimeUtc(file.SafeFileHandle) != File.GetCreationTimeUtc(file.Name); // the name is gone, or is another file's
        var link = string.Create(CultureInfo.InvariantCulture, $"/proc/self/fd/{file.SafeFileHandle.DangerousGetHandle()}");
        return new FileInfo(link).LinkTarget?.EndsWith(" (deleted)", StringComparison.Ordinal) ?? false;
    }
}
