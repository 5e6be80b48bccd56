namespace RedisInfra.Stacks;

/// <summary>
/// Makes the edits of one stack file wait for each other. It is not the <see cref="StackLock"/>, because the file may be edited while the stack is updated.
/// </summary>
internal static class StackFileLock
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(50);

    /// <summary>Locks a file beside the stack file, because each edit replaces the stack file itself. Disposing the result deletes that file.</summary>
    /// <exception cref="CommandException">Another edit did not finish in time.</exception>
    public static IDisposable Take(string stackFile)
    {
        var path = $"{stackFile}.lock";
        for (var waited = TimeSpan.Zero; waited < s_timeout; waited += s_pause)
        {
            try
            {
                return new FileStream(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None, bufferSize: 0, FileOptions.DeleteOnClose);
            }
            catch (Exception e) when (StackLock.IsHeld(e) || MayBeDeletePending(e, waited))
            {
                Thread.Sleep(s_pause);
            }
        }

        throw CommandException.Failed(StackLock.InUseCode, $"{stackFile}: another command is still editing it, so nothing was changed: wait for that command, or stop it");
    }

    // Windows denies access to a file while it deletes it, with the same error as for a read-only folder.
    private static bool MayBeDeletePending(Exception e, TimeSpan waited) =>
        OperatingSystem.IsWindows() && e is UnauthorizedAccessException && waited < s_timeout / 10;
}
