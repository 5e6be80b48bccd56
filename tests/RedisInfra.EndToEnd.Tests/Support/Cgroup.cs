namespace RedisInfra.EndToEnd.Tests;

/// <summary>A cgroup whose processes share a fraction of a core, to simulate an overloaded host.</summary>
internal sealed class Cgroup : IDisposable
{
    private const int Period = 100_000; // microseconds

    private readonly string _directory;

    private Cgroup(string directory) => _directory = directory;

    /// <summary>The command prefix that starts a program in this cgroup.</summary>
    public string[] CommandPrefix => ["sh", "-c", $"echo $$ >'{_directory}/cgroup.procs' && exec \"$@\"", "sh"];

    /// <param name="share">The fraction of one core.</param>
    /// <returns>Null if no cgroup can be created.</returns>
    public static Cgroup? TryCreate(double share)
    {
        var quota = (int)(share * Period);
        return TryCreate("/sys/fs/cgroup", "cpu.max", FormattableString.Invariant($"{quota} {Period}"))
            ?? TryCreate("/sys/fs/cgroup/cpu", "cpu.cfs_quota_us", FormattableString.Invariant($"{quota}"));
    }

    /// <summary>Moves the remaining processes to the parent cgroup, and removes this one.</summary>
    public void Dispose() => Assert.True(SpinWait.SpinUntil(TryRemove, TimeSpan.FromSeconds(30)), $"{_directory} is still in use");

    private bool TryRemove()
    {
        var parentProcesses = Path.Combine(Path.GetDirectoryName(_directory)!, "cgroup.procs");
        foreach (var process in File.ReadAllLines(Path.Combine(_directory, "cgroup.procs")))
        {
            try
            {
                File.WriteAllText(parentProcesses, process);
            }
            catch (IOException)
            {
                // The process has exited.
            }
        }

        try
        {
            Directory.Delete(_directory);
            return true;
        }
        catch (IOException)
        {
            // A process is still exiting, or has started another one.
            return false;
        }
    }

    private static Cgroup? TryCreate(string parent, string limitFile, string value)
    {
        var directory = Path.Combine(parent, $"redisinfra-{Guid.NewGuid():N}");
        try
        {
            Directory.CreateDirectory(directory);
            var file = Path.Combine(directory, limitFile);
            if (File.Exists(file))
            {
                File.WriteAllText(file, value);
                return new(directory);
            }

            Directory.Delete(directory);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // This cgroup file system is missing or not writable.
        }

        return null;
    }
}
