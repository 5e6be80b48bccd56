using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;

namespace RedisInfra.Topology;

/// <summary>The shell scripts that start and stop nodes and bootstrap a deployment, on every node platform.</summary>
internal static class NodeScripts
{
    /// <summary>The entry point, which takes a verb. It loads the other scripts from its own directory.</summary>
    public const string Entry = "node.sh";

    /// <summary>The basic functions that all other scripts use.</summary>
    public const string Library = "lib.sh";

    /// <summary>The script that loads a snapshot into a temporary server for a test restore.</summary>
    public const string Rehearsal = "rehearse.sh";

    /// <summary>The script that reads a node's log from standard input and prints the causes of its failures.</summary>
    public const string Diagnosis = "diagnose.sh";

    /// <summary>The minimum shutdown timeout after a switchover, in seconds.</summary>
    public const int StopSeconds = 30;

    /// <summary>Extra seconds allowed for a switchover on hosts where processes start slowly.</summary>
    public const int HandoverSlackSeconds = 20;

    /// <summary>The revision that a monitor loop reports. Raise it when a release changes what the loop protects against.</summary>
    internal const int MonitorRevision = 4;

    /// <summary>
    /// How many passes of a counter a wait takes for progress. A node may load its own files and then its primary's snapshot, but a counter that keeps
    /// starting over is a loop, such as a failing sync or the periodic saves of a busy server.
    /// </summary>
    internal const int MaxProgressPasses = 3;

    /// <summary>The assumed speed of a slow save, per second: half the throughput of common cloud network disks.</summary>
    private static readonly MemorySize s_savedPerSecond = MemorySize.Mebibytes(50);

    /// <summary>The scripts' contents, by file name.</summary>
    public static ImmutableSortedDictionary<string, string> All { get; } = Complete(Read(typeof(NodeScripts).Assembly));

    /// <summary>The script with the values that both C# and the scripts need.</summary>
    private static string Constants => string.Create(CultureInfo.InvariantCulture, $"""
        # shellcheck shell=sh
        MONITOR_REVISION={MonitorRevision}
        MAX_PROGRESS_PASSES={MaxProgressPasses}
        DEFAULT_STOP_SECONDS={StopSeconds}
        MAX_SWITCHOVER_SLACK_SECONDS={HandoverSlackSeconds}
        LEAST_MAXMEMORY={MemoryBudget.Least.Bytes}
        LEAST_CLIENT_MEMORY={ClientLimits.LeastTotal}
        KNOWN_DIRECTIVES='{string.Join(' ', DirectiveCatalog.All.Keys)}'
        RESTART_DIRECTIVES='{string.Join(' ', DirectiveCatalog.All.Keys.Where(LiveSettings.AppliesAtStart))}'
        DANGEROUS_WRITES='{string.Join('|', AclCatalog.Commands.Where(AclUsers.IsDeniedWrite))}'

        """).ReplaceLineEndings("\n");

    /// <summary>Returns the shutdown timeout for a memory limit. It is long enough for the server to save that much data.</summary>
    internal static TimeSpan StopTimeOf(MemorySize memory) =>
        TimeSpan.FromSeconds(Math.Max(StopSeconds, Math.Ceiling((double)memory.Bytes / s_savedPerSecond.Bytes)));

    /// <summary>The shell scripts embedded in an assembly, by file name.</summary>
    public static ImmutableSortedDictionary<string, string> Read(Assembly assembly) =>
        assembly.GetManifestResourceNames()
            .Where(name => name.EndsWith(".sh", StringComparison.Ordinal))
            .ToImmutableSortedDictionary(name => name, name => EmbeddedText.Read(assembly, name), StringComparer.Ordinal);

    /// <summary>Adds what the scripts share with C#.</summary>
    private static ImmutableSortedDictionary<string, string> Complete(ImmutableSortedDictionary<string, string> scripts) => scripts
        .SetItem(Diagnosis, LogPhrases.FillIn(scripts[Diagnosis]))
        .Add("constants.sh", Constants);
}
