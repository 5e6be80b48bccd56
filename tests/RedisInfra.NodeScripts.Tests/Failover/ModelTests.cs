using System.Text.RegularExpressions;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Checks tests/model/failover.pml with the model checker Spin.</summary>
public sealed partial class ModelTests
{
    /// <summary>How Spin reports the assertion in take_writes.</summary>
    private const string TwoWriters = "assertion violated ((writer==0)||";

    private static readonly string s_model = Path.Combine(AppContext.BaseDirectory, "failover.pml");

    [GeneratedRegex(@"(?<=`)\w+(?=`)", RegexOptions.None, 10_000)]
    private static partial Regex ShellFunction { get; }

    [RedisTheory(Effort.Ci, "spin", "gcc")]
    [InlineData("")]
    [InlineData("-DRIVAL")]
    [InlineData("-DRESTART")]
    [ThoroughData("-DALL_THREE")]
    public async Task Only_one_node_takes_writes(string switches)
    {
        var report = await SearchAsync(switches);

        Assert.Contains("errors: 0", report, StringComparison.Ordinal);
        // A search that runs out of memory or depth reports no error either.
        Assert.DoesNotContain("Search not completed", report, StringComparison.Ordinal);
        Assert.DoesNotContain("too small", report, StringComparison.Ordinal);
    }

    [RedisTheory(Effort.Ci, "spin", "gcc")]
    [InlineData("-DRELEASE_96F5F0FB")]
    [InlineData("-DWITHOUT=vote_majority")]
    [InlineData("-DWITHOUT=giving_way")]
    [InlineData("-DWITHOUT=epoch_gap")]
    [InlineData("-DWITHOUT=peer_recheck")]
    [InlineData("-DWITHOUT=last_vote")]
    [InlineData("-DRESTART -DWITHOUT=primary_recheck")]
    [InlineData("-DRESTART -DWITHOUT=open_election")]
    [InlineData("-DRESTART -DWITHOUT=name_read_last")]
    public async Task Two_nodes_take_writes_without_a_safeguard(string switches) =>
        Assert.Contains(TwoWriters, await SearchAsync(switches), StringComparison.Ordinal);

    [RedisFact(Effort.Ci, "spin", "gcc")]
    public async Task A_sentinel_that_is_elected_late_can_still_replace_a_restarted_primary() =>
        Assert.Contains(TwoWriters, await SearchAsync("-DRESTART -DLATE_LEADER"), StringComparison.Ordinal);

    /// <summary>A model in which nothing happens would be safe too. These switches assert that the node never takes writes.</summary>
    [RedisTheory(Effort.Ci, "spin", "gcc")]
    [InlineData("-DFIND_FAST_PROMOTION")]
    [InlineData("-DRESTART -DFIND_CONFIRMATION")]
    public async Task The_safeguards_let_a_node_take_writes(string switches) =>
        Assert.Contains("assertion violated (writer!=", await SearchAsync(switches), StringComparison.Ordinal);

    [Fact]
    public void Every_shell_function_that_the_model_names_exists()
    {
        var scripts = string.Join('\n', Topology.NodeScripts.All.Values);
        var names = ShellFunction.Matches(File.ReadAllText(s_model)).Select(match => match.Value).ToList();

        Assert.NotEmpty(names);
        Assert.All(names, name => Assert.Contains($"\n{name}() ", scripts, StringComparison.Ordinal));
    }

    /// <returns>The report of an exhaustive search.</returns>
    private static async Task<string> SearchAsync(string switches)
    {
        var directory = Directory.CreateTempSubdirectory("redisinfra-model-");
        try
        {
            File.Copy(s_model, Path.Combine(directory.FullName, "failover.pml"));
            // An optimizing compiler would take longer than the search. With -E, a process that gives up is no error.
            string[] command = ["sh", "-c", $"spin {switches} -a failover.pml && gcc -w -DSAFETY -DNOFAIR -o pan pan.c && ./pan -E -n -w22"];
            return ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command, directory: directory.FullName), command);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
