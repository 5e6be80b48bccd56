using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A primary that is slow, full or hidden from one replica keeps its role at the default timeouts.</summary>
[Runs(Needs.Isolation, Needs.QuietMachine)]
public sealed class FalseFailoverTests
{
    private const string ReplicaGroup = "4242";
    private const string ThreeSecondScript = "local function now() local t = redis.call('TIME') return t[1] + t[2] / 1e6 end local began = now() repeat until now() - began > 3";

    [Theory, Runs(Tier.Thorough, Needs.Redis, "iptables", "setpriv")]
    [InlineData("sentinel")]
    [InlineData("cluster")]
    public async Task A_pause_a_script_maxclients_and_a_firewall_cause_no_failover(string failover)
    {
        Requires.That(Environment.IsPrivilegedProcess, "iptables needs root");
        using var lab = Lab.Of(failover).WithFastFailover();
        var (primary, replica) = (lab.First, lab.Nodes[1]);
        // The firewall tells this replica's packets by their group.
        replica.Shell = $"setpriv --regid {ReplicaGroup} --clear-groups sh";
        await lab.Up();
        lab.SetDetectionTime(5000);
        using var admin = primary.Connect();

        async Task AssertStillPrimaryAsync()
        {
            await Eventually.Equal(true, () => primary.WriteAndReplicate("{b}", "1") && replica.Info("master_link_status") is "up", story: lab.Logs);
            await Eventually.Equal(true, () => primary.Watchers == lab.FirstShard.Count() - 1, story: lab.Logs);
            Assert.Same(primary, lab.Primary());
            Assert.DoesNotMatch(@"\[fast-failover\]|\[fenced\]", lab.Logs());
        }

        await AssertStillPrimaryAsync();
        primary.WriteAndReplicate("{b}", "2");
        primary.Freeze();
        await Eventually.Equal("3", () => replica.Info("master_last_io_seconds_ago"));
        primary.Thaw();
        await AssertStillPrimaryAsync();

        // On the default server, TIME stands still in a script until this threshold.
        admin.Send("CONFIG", "SET", "busy-reply-threshold", "3000");
        admin.Send("EVAL", ThreeSecondScript, "0");
        await AssertStillPrimaryAsync();

        admin.Send("CONFIG", "SET", "maxclients", "1");
        admin.Send("CLIENT", "KILL", "TYPE", "pubsub");
        await Eventually.Equal(true, () => int.Parse(admin.Send("INFO", "stats").Split("rejected_connections:")[1].Split('\r')[0], CultureInfo.InvariantCulture) >= 30);
        admin.Send("CONFIG", "SET", "maxclients", "10000");
        await AssertStillPrimaryAsync();

        foreach (var target in (string[])["DROP", "REJECT", "REJECT --reject-with tcp-reset"])
        {
            var rule = string.Create(CultureInfo.InvariantCulture, $"OUTPUT -p tcp -m multiport --dports {primary.Port},{primary.BusPort} -m owner --gid-owner {ReplicaGroup} -j {target}");
            await IptablesAsync($"-A {rule}");
            // The worst case: the replica also sees its connections closed, as after a crash.
            admin.Send("CLIENT", "KILL", "TYPE", "replica");
            admin.Send("CLIENT", "KILL", "TYPE", "pubsub");
            await Eventually.Equal("8", () => replica.Info("master_link_down_since_seconds"), story: lab.Logs);
            await IptablesAsync($"-D {rule}");
            await AssertStillPrimaryAsync();
        }
    }

    private static async Task IptablesAsync(string arguments)
    {
        string[] command = ["iptables", "-w", .. arguments.Split(' ')];
        ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command), command);
    }
}
