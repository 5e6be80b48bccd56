using System.Text.RegularExpressions;

namespace RedisInfra.NodeScripts.Tests.Support;

/// <summary>Runs functions of the node scripts without servers. The test supplies stubs for their requests.</summary>
internal static partial class Functions
{
    /// <summary>The shells that server images have.</summary>
    public static TheoryData<string> Shells { get; } = ["sh", "bash --posix", "busybox ash"];

    /// <summary>
    /// Each shell with the recordings of another server, which covers all of both in three runs. In a plain run, only
    /// the shell and the server of the default image.
    /// </summary>
    public static IEnumerable<(string Shell, string Server)> ShellsWithServers => TestRun.Includes(Tier.Ci)
        ? Shells.Select(row => row.Data).Zip(RecordedReplies.Servers)
        : [("sh", RecordedReplies.DefaultServer)];

    public static string StatesFolder { get; } = Path.Combine(AppContext.BaseDirectory, "States");

    /// <summary>Runs shell code after <c>States/world.sh</c> and another file of that folder, with the recordings of a server.</summary>
    public static Task<string> RunInWorld(string shell, string server, string file, string body) => Run(shell, $"""
        REPLIES='{Path.Combine(RecordedReplies.Folder, server)}'
        . '{StatesFolder}/world.sh'
        . '{Path.Combine(StatesFolder, file)}'
        {body}
        """);

    /// <summary>Loads the functions of the packed scripts, and runs shell code.</summary>
    /// <param name="shell">One of <see cref="Shells"/>.</param>
    /// <param name="body">The shell code to run, including stubs for <c>call</c> and other requests.</param>
    /// <returns>The output. Each log line is reduced to "log" and the addresses and the code that it contains.</returns>
    public static async Task<string> Run(string shell, string body)
    {
        var text = $"""
            . "$ENTRY"
            . "$SCRIPTS/reconciler.sh"
            . "$SCRIPTS/preflight.sh"
            . "$SCRIPTS/run.sh"
            set --
            LOG_PREFIX=node ME=10.0.0.9:6379 PORT=6379 AUTH=no CLI=true
            {body}
            """;

        // .NET ignores SIGPIPE and its children inherit that. A writer would then print an error whenever a stub has not read its input.
        string[] environment = ["env", "--default-signal=PIPE", "LC_ALL=C", $"ENTRY={NodeScript.Folder}/node.sh"];
        // The scripts take their folder from $0. A shell with node.sh among its arguments would pass for a node's process.
        var run = await ChildProcess.RunAsync([.. environment, .. shell.Split(' '), "-c", text, $"{NodeScript.Folder}/test", "functions"]);
        Assert.True(run.ExitCode == 0, run.ToString());
        return string.Join('\n', (run.Output + run.Error).TrimEnd().Split('\n').Select(WithoutWording));
    }

    private static string WithoutWording(string line) => line.StartsWith("node: ", StringComparison.Ordinal)
        ? string.Join(' ', Fact().Matches(line).Select(fact => fact.Value).Prepend("log"))
        : line;

    [GeneratedRegex(@"[\w.-]+:[0-9]+|\[[a-z-]+\]", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Fact();
}
