using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Finds out whether a node fails to save or to synchronize for lack of space.</summary>
internal static class FullDisk
{
    /// <summary>The code of the problem, which neither waiting nor a restart solves.</summary>
    public const string Code = "disk-full";

    private const long Mebibyte = 1024 * 1024;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);

    /// <summary>Returns the free bytes of the node's volume. Null if its container does not run, or the account may not run commands in it.</summary>
    public static async Task<long?> ReadFreeSpaceAsync(VerificationContext context, RunningNode node)
    {
        if (node.Control?.FreeSpace is not { } command)
            return Directory.Exists(node.Data) ? new DriveInfo(node.Data).AvailableFreeSpace : null;
        var (output, _) = await new ShellCommands(context.Time).For(context.Deployment).ReadAsync(command, s_timeout, CancellationToken.None);

        // POSIX puts the available kibibytes before the percentage. The names in the first and last columns may contain spaces.
        var available = output.Split(' ', StringSplitOptions.RemoveEmptyEntries).TakeWhile(word => !word.EndsWith('%')).LastOrDefault();
        return long.TryParse(available, CultureInfo.InvariantCulture, out var kibibytes) ? kibibytes * 1024 : null;
    }

    /// <summary>Describes a volume that has no room for another copy of the data. A server deletes a partial copy, so such a volume is seldom quite full.</summary>
    public static StatusProblem? Describe(RunningNode node, long free, long data) => free < Math.Max(data, Mebibyte)
        ? Of(node, FormattableString.Invariant($"has only {(double)free / Mebibyte:0.#}Mi free, which is too little for a copy of its data"))
        : null;

    /// <summary>Looks for a write that failed for lack of space, with no successful write after it. Needs no shell, which the operator's machine may lack.</summary>
    public static StatusProblem? FindInLog(RunningNode node, string log)
    {
        var sinceRecovery = Enumerable.Reverse(log.Split('\n')).TakeWhile(line => !LogPhrases.DiskRecovered.IsIn(line));
        return sinceRecovery.Any(LogPhrases.DiskFull.IsIn) ? Of(node, "is full") : null;
    }

    /// <summary>Returns whether one of a status's problems says that this node's disk is full.</summary>
    public static bool IsAbout(RunningNode node, StatusProblem problem) => problem.Code is Code && problem.Node == node.Name;

    private static StatusProblem Of(RunningNode node, string state) =>
        new StatusProblem($"its volume {state}. Enlarge the volume, or free space", Code).On(node.Name);
}
