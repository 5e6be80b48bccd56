using System.Text.RegularExpressions;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Checks the models in tests/model with the model checker Spin.</summary>
[Runs(Needs.OnlyCpu)]
public sealed partial class ModelTests
{
    /// <summary>How Spin reports the assertion in take_writes.</summary>
    private const string TwoWriters = "assertion violated ((writer==0)||";

    private const string LostWrite = "assertion violated  !(must_survive)";

    private const string Election = "failover.pml";
    private const string Succession = "succession.pml";
    private const string TwoCandidates = "-DRIVAL";

    /// <summary>This search includes those with two of the three contenders, because any process may pause forever.</summary>
    private const string AllContenders = "-DALL_THREE";

    [GeneratedRegex(@"(?<=`)\w+(?=`)", RegexOptions.None, 10_000)]
    private static partial Regex ShellFunction { get; }

    [Theory, Runs(Tier.Ci, Needs.Linux, "spin", "gcc")]
    [InlineData(TwoCandidates)]
    [InlineData(AllContenders)]
    public async Task Only_one_node_takes_writes(string switches) => AssertNoViolation(await SearchAsync(switches));

    [Fact, Runs(Tier.Ci, Needs.Linux, "spin", "gcc")]
    public async Task A_late_hand_over_erases_no_write_and_leaves_a_primary() => AssertNoViolation(await SearchAsync("", Succession));

    [Theory, Runs(Tier.Ci, Needs.Linux, "spin", "gcc")]
    [InlineData("-DWITHOUT=attach_premise", LostWrite)]
    [InlineData("-DWITHOUT=same_connection", LostWrite)]
    [InlineData("-DWITHOUT=early_epoch", LostWrite)]
    [InlineData("-DWITHOUT=announce_premise", LostWrite)]
    [InlineData("-DWITHOUT=rightful_start", LostWrite)]
    [InlineData("-DWITHOUT=later_primary", LostWrite)]
    [InlineData("-DWITHOUT=own_promotion", "(follows[named]==3)")]
    [InlineData("-DFIND_ATTACHMENT", "assertion violated (follows[2]!=1)")]
    public async Task A_late_hand_over_needs_each_safeguard_and_can_still_finish(string switches, string violation) =>
        Assert.Contains(violation, await SearchAsync(switches, Succession), StringComparison.Ordinal);

    [Theory, Runs(Tier.Ci, Needs.Linux, "spin", "gcc")]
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

    [Fact, Runs(Tier.Ci, Needs.Linux, "spin", "gcc")]
    public async Task A_sentinel_that_is_elected_late_can_still_replace_a_restarted_primary() =>
        Assert.Contains(TwoWriters, await SearchAsync("-DRESTART -DLATE_LEADER"), StringComparison.Ordinal);

    /// <summary>A model in which nothing happens would be safe too. These switches assert that the node never takes writes.</summary>
    [Theory, Runs(Tier.Ci, Needs.Linux, "spin", "gcc")]
    [InlineData("-DFIND_FAST_PROMOTION")]
    [InlineData("-DRESTART -DFIND_CONFIRMATION")]
    public async Task The_safeguards_let_a_node_take_writes(string switches) =>
        Assert.Contains("assertion violated (writer!=", await SearchAsync(switches), StringComparison.Ordinal);

    [Theory]
    [InlineData(Election)]
    [InlineData(Succession)]
    public void Every_shell_function_that_the_model_names_exists(string model)
    {
        var scripts = string.Join('\n', Topology.NodeScripts.All.Values);
        var names = ShellFunction.Matches(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, model))).Select(match => match.Value).ToList();

        Assert.NotEmpty(names);
        Assert.All(names, name => Assert.Contains($"\n{name}() ", scripts, StringComparison.Ordinal));
    }

    private static void AssertNoViolation(string report)
    {
        Assert.Contains("errors: 0", report, StringComparison.Ordinal);
        // A search that runs out of memory or depth reports no error either.
        Assert.DoesNotContain("Search not completed", report, StringComparison.Ordinal);
        Assert.DoesNotContain("too small", report, StringComparison.Ordinal);
    }

    /// <returns>The report of an exhaustive search.</returns>
    private static async Task<string> SearchAsync(string switches, string model = Election)
    {
        var directory = Directory.CreateTempSubdirectory("redisinfra-model-");
        try
        {
            File.Copy(Path.Combine(AppContext.BaseDirectory, model), Path.Combine(directory.FullName, model));
            // Optimizing takes longer than any search but the two largest.
            var optimization = switches is AllContenders or TwoCandidates ? "-O1" : "-O0";
            var compile = $"spin {switches} -a {model} && gcc {optimization} -w -DSAFETY -DNOFAIR -o pan pan.c";
            // With -E, a process that gives up is no error.
            string[] command = ["sh", "-c", $"{compile} && ./pan -E -n -w22"];
            return ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command, directory: directory.FullName), command);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
