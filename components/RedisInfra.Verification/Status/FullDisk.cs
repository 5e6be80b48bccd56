using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Detects a full data volume where the diagnosis script cannot.</summary>
internal static class FullDisk
{
    /// <summary>The code of the problem, which neither waiting nor a restart solves.</summary>
    public const string Code = "[disk-full]";

    private static readonly string[] s_failures = ["No space left on device", "uota exceeded"];

    // A start is not among them, because a server can start on a full volume.
    private static readonly string[] s_recoveries = ["terminated with success", "DB saved on disk", "write error looks solved", "sync: Finished with success"];

    /// <summary>Checks a local node's disk directly, because its log is on the same disk and cannot record that it is full.</summary>
    public static string? FindOnThisMachine(RunningNode node) => Directory.Exists(node.Data) && new DriveInfo(node.Data).AvailableFreeSpace < 1024 * 1024
        ? $"{node.Name}: the disk that holds {node.Data} is full. Free space {Code}"
        : null;

    /// <summary>Looks for a write that failed for lack of space, with no successful write after it. Needs no shell, which the operator's machine may lack.</summary>
    public static string? FindInLog(RunningNode node, string log)
    {
        int LastOf(string[] phrases) => phrases.Max(phrase => log.LastIndexOf(phrase, StringComparison.Ordinal));

        return LastOf(s_failures) > LastOf(s_recoveries) ? $"{node.Name}: its volume is full. Enlarge the volume, or free space {Code}" : null;
    }

    /// <summary>Returns whether one of a status's problems says that this node's disk is full.</summary>
    public static bool IsAbout(RunningNode node, string problem) =>
        problem.StartsWith($"{node.Name}: ", StringComparison.Ordinal) && problem.Contains(Code, StringComparison.Ordinal);
}
