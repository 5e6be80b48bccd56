using System.Diagnostics;
using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Replicas that do not stream from the current primary, on real servers.</summary>
public sealed class StaleReplicaTests
{
    private static readonly Dictionary<string, string> s_inPod = new(StringComparer.Ordinal) { ["TEND"] = "yes" };

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_primary_that_cannot_switch_over_reports_it_and_is_not_replaced_by_its_stale_replica()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var (primary, replica) = (lab.First, lab.Nodes[1]);
        await LeaveBehind(primary, replica);
        await Eventually.Equal("0", () => replica.Info("slave_priority"), story: lab.Logs);

        var (exitCode, _) = await primary.Run("stop", "--hook", primary.LogFile);
        Assert.Equal((1, true, true), (exitCode, primary.HasLogged(Codes.SwitchoverFailed), primary.HasLogged("[unreplicated-writes]")));
        await Eventually.Equal(true, () => lab.Sentinels.Exists(s => s.HasLogged("-failover-abort-no-good-slave")), story: lab.Logs);

        replica.Ask("CONFIG", "SET", "masterauth", "replication-password");
        primary.Start();
        await Eventually.Equal(("1", "100"), () => (replica.Ask("GET", "{b}"), replica.Info("slave_priority")), story: lab.Logs);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_cluster_replica_stays_out_of_elections_while_it_lacks_writes()
    {
        using var lab = await Lab.Cluster().Up();
        var primary = lab.Primary();
        var replica = lab.FirstShard.Single(node => node != primary);
        await LeaveBehind(primary, replica);
        await Eventually.Equal("cluster-replica-no-failover\nyes", () => replica.Ask("CONFIG", "GET", "cluster-replica-no-failover"), story: lab.Logs);
        replica.Ask("CONFIG", "SET", "masterauth", "replication-password");
        await Eventually.Equal("cluster-replica-no-failover\nno", () => replica.Ask("CONFIG", "GET", "cluster-replica-no-failover"), story: lab.Logs);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("sentinel")]
    [ThoroughData("manual")]
    public async Task In_a_pod_a_replica_is_reattached_and_is_ready_only_if_it_streams_from_the_primary_or_was_current_when_the_primary_died(string failover)
    {
        using var lab = Lab.Of(failover);
        foreach (var node in lab.Nodes)
            node.Environment["TEND"] = "yes";
        await lab.Up();
        var replica = lab.Nodes[2];
        // Raise the timeouts, because Sentinel would otherwise repair the replica before the monitor loop does.
        foreach (var sentinel in lab.Sentinels)
            sentinel.Ask("SENTINEL", "SET", "mymaster", "failover-timeout", "600000", "down-after-milliseconds", "600000");

        replica.Ask("REPLICAOF", "127.0.0.1", lab.Nodes[1].Port.ToString(CultureInfo.InvariantCulture));
        await Eventually.Equal((true, lab.First.Address), () => (replica.HasLogged("[replica-reattached]"), replica.PrimaryAddress), story: lab.Logs);
        await UntilProbeSays(replica, "");

        await LeaveBehind(lab.First, replica);
        await UntilProbeSays(replica, "[replica-detached]");
        await Eventually.Equal(true, () => File.ReadLines(Path.Combine(replica.Home, "sample")).First().EndsWith(" yes", StringComparison.Ordinal));

        lab.First.Kill();
        await Eventually.Equal("down", () => lab.Nodes[1].Info("master_link_status"));
        await UntilProbeSays(replica, "[replica-stale]");
        await UntilProbeSays(lab.Nodes[1], "");
        Assert.Equal("100", lab.Nodes[1].Info("slave_priority"));
    }

    /// <summary>Breaks the replica's link, and then writes a key.</summary>
    private static async Task LeaveBehind(Node primary, Node replica)
    {
        replica.Ask("CONFIG", "SET", "masterauth", "another");
        replica.Ask("CLIENT", "KILL", "TYPE", "master");
        await Eventually.Equal("down", () => replica.Info("master_link_status"));
        await Eventually.Equal("OK", () => primary.Ask("SET", "{b}", "1"));
    }

    /// <param name="code">Why the node is not ready, or empty if it is.</param>
    private static async Task UntilProbeSays(Node node, string code)
    {
        for (var watch = Stopwatch.StartNew(); ; await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System))
        {
            var (exitCode, output) = await node.Run(["ready"], s_inPod);
            if (exitCode == (code.Length == 0 ? 0 : 1) && output.Contains(code, StringComparison.Ordinal))
                return;
            Assert.True(watch.Elapsed.TotalSeconds < 60, $"expected '{code}', but the probe exited with {exitCode}: {output}");
        }
    }
}
