using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A split brain is resolved, and the writes that only the demoted primary had are reported.</summary>
public sealed class SplitBrainTests
{
    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(1)]
    [InlineData(0)] // the old one still has a replica, the new one none
    public async Task A_half_finished_failover_is_resolved_after_all_sentinels_lost_their_state(int leaderOfTheThird)
    {
        using var lab = await Lab.Sentinel().Up();
        lab.Write(100);
        await Eventually.Equal("100", () => lab.Nodes[1].Ask("DBSIZE"));
        foreach (var sentinel in lab.Sentinels)
        {
            sentinel.Kill();
            sentinel.LoseEverything();
        }

        Promote(lab.Nodes[1]);
        Assert.StartsWith("OK", lab.Nodes[2].Ask("REPLICAOF", "127.0.0.1", Port(lab.Nodes[leaderOfTheThird])), StringComparison.Ordinal);
        foreach (var (leader, key) in new[] { (lab.Nodes[1], "of the new one"), (lab.First, "of the old one alone") })
        {
            Assert.Equal("OK", leader.Ask("CONFIG", "SET", "min-replicas-to-write", "0"));
            Assert.Equal("OK", leader.Ask("SET", key, "value"));
        }

        foreach (var sentinel in lab.Sentinels)
            sentinel.Start();

        await AssertResolved(lab, lab.Nodes[1], loser: lab.First);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Without_sentinels_the_primary_with_the_higher_offset_wins_a_split_brain()
    {
        using var lab = await Lab.Manual().Up();
        lab.Write(100);
        await Eventually.Equal("100", () => lab.Nodes[1].Ask("DBSIZE"));
        Promote(lab.Nodes[1]);
        Assert.Equal("OK", lab.Nodes[1].Ask("CONFIG", "SET", "min-replicas-to-write", "0"));
        foreach (var _ in Enumerable.Range(0, 50))
            Assert.Equal("OK", lab.Nodes[1].Ask("SET", "of the new one", "value"));
        await WriteWhenAccepted(lab.First, "of the old one alone");

        // The planned primary is promoted again with the winner's data, because clients write to its address.
        await AssertResolved(lab, lab.Nodes[1], loser: lab.First, leads: lab.First);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("promoted", "aof")]
    [ThoroughData("old", "aof")]
    [ThoroughData("old", "rdb")]
    [ThoroughData("neither", "none")]
    public async Task An_operators_promotion_outranks_a_higher_offset_and_the_other_data_is_kept(string restarted, string mode)
    {
        using var lab = await Lab.Manual(nodes: 2).WithPersistence(mode).Up();
        var (old, promoted) = (lab.First, lab.Nodes[1]);
        old.Freeze();
        Assert.Equal(0, (await promoted.Run("failover")).ExitCode);
        old.Thaw();
        await WriteWhenAccepted(promoted, "orders");
        Assert.Equal("OK", old.Ask("CONFIG", "SET", "min-replicas-to-write", "0"));
        Assert.Equal("OK", old.Ask("SET", "stray-write", new string('x', 20_000)));
        if (restarted is not "neither")
        {
            var node = restarted is "old" ? old : promoted;
            node.Ask("SHUTDOWN", "SAVE");
            await Eventually.Equal(false, () => node.Running);
            node.Start();
        }

        await lab.Form();

        Assert.All(lab.Nodes, node => Assert.Equal("orders", node.Ask("KEYS", "*")));
        var copy = Assert.Single(Directory.GetDirectories(old.DataDirectory, "*-2*Z"));
        var files = Directory.GetFiles(copy, "*", SearchOption.AllDirectories);
        Assert.Contains(files, file => File.ReadAllText(file).Contains("stray-write", StringComparison.Ordinal));
        await Eventually.Equal(false, () => lab.Nodes.Exists(HasPromotionNote), story: lab.Logs);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_note_of_a_promotion_expires_although_the_server_missed_a_request()
    {
        var output = await Functions.RunInWorld("sh", RecordedReplies.DefaultServer, "split-brain.sh", """
            INFO_ROLE=master INFO_ACKNOWLEDGED=1 PEERS=a:1
            load() { :; }
            saved_promotion() { echo 1; }
            replace_note() { echo removed; }
            expire_promotion
            echo answering
            reports "$ME" "$(recorded_entry ip=a port=1)"
            expire_promotion
            """);

        Assert.Equal("answering\nremoved", output);
    }

    private static bool HasPromotionNote(Node node) =>
        node.Ask("CONFIG", "GET", "proc-title-template")?.Contains("promoted=", StringComparison.Ordinal) is not false;

    private static async Task AssertResolved(Lab lab, Node winner, Node loser, Node? leads = null)
    {
        var (exitCode, output) = await NodeScript.Run(lab.DeploymentHome, ["form"]);
        Assert.True(exitCode == 0, output + lab.Logs());
        // Either `form` or, with sentinels, the demoted node's monitor loop reports it, whichever notices first.
        MessageAssert.Contains($"{loser.Address} ... {winner.Address} ... bytes ... [split-brain]", output + lab.Logs());
        Assert.Equal(leads ?? winner, lab.Primary());
        Assert.All(lab.Nodes, node => Assert.Equal(("101", "value"), (node.Ask("DBSIZE"), node.Ask("GET", "of the new one"))));
        Assert.Equal((0, ""), await lab.Formed());
    }

    private static void Promote(Node node) => Assert.Equal("OK", node.Ask("REPLICAOF", "NO", "ONE"));

    /// <summary>Retries the write, because the primary refuses it until a replica is connected.</summary>
    private static Task WriteWhenAccepted(Node node, string key) => Eventually.Equal("OK", () => node.Ask("SET", key, "value"));

    private static string Port(Node node) => node.Port.ToString(CultureInfo.InvariantCulture);
}
