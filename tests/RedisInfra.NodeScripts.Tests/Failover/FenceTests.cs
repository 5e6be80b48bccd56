using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A primary refuses writes while it may be replaced without knowing it. The <c>partition</c> drill's tests check that this comes before the election.</summary>
public sealed class FenceTests
{
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("sentinel")]
    [ThoroughData("cluster")]
    public async Task A_primary_refuses_writes_while_it_hears_from_no_other_node(string failover)
    {
        using var lab = await Lab.Small(failover).Up();
        var primary = lab.Primary();
        var others = lab.AllNodes.Where(node => node != primary).ToList();
        lab.SetDetectionTime(600_000);
        await UntilSampled(primary);

        others.ForEach(node => node.Freeze());
        await Eventually.Equal(true, () => primary.Ask("SET", "{b}", "1")!.StartsWith("-NOREPLICAS", StringComparison.Ordinal), story: lab.Logs);
        others.ForEach(node => node.Thaw());
        await Eventually.Equal(("OK", true), () => (primary.Ask("SET", "{b}", "1"), primary.HasLogged("[unfenced]")), story: lab.Logs);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("sentinel")]
    [ThoroughData("cluster")]
    public async Task A_restarted_primary_accepts_writes_during_the_resync_unless_it_is_cut_off(string failover)
    {
        using var lab = await Lab.Of(failover).WithLongNodeTimeout().Up();
        var primary = lab.Primary();
        var others = lab.AllNodes.Where(node => node != primary).ToList();
        lab.SetDetectionTime(600_000);
        lab.Write(600);
        await File.AppendAllLinesAsync(Path.Combine(primary.Home, "conf", "redis.conf"), ["rdb-key-save-delay 900000"]);
        await File.AppendAllLinesAsync(Path.Combine(primary.Home, "conf", "node.env"), ["LEAST_REPLICAS=1"]);

        Lab.Crash([primary], filesStay: true);
        await Eventually.Equal("OK", () => primary.Ask("SET", "{b}", "1"), story: lab.Logs);
        others.ForEach(node => node.Freeze());
        await Eventually.Equal(true, () => primary.HasLogged("[fenced]"), story: lab.Logs);
        others.ForEach(node => node.Thaw());
        await Eventually.Equal("OK", () => primary.Ask("SET", "{b}", "1"), story: lab.Logs);

        Assert.DoesNotContain("state=online", primary.Ask("INFO", "replication"), StringComparison.Ordinal);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("sentinel")]
    [InlineData("cluster")]
    public async Task A_paused_primary_acknowledges_its_waiting_writes_only_if_it_was_not_replaced(string failover)
    {
        using var lab = await Lab.Small(failover).WithLongNodeTimeout().Up();
        var primary = lab.Primary();
        var replica = lab.FirstShard.Single(node => node != primary);
        lab.SetDetectionTime(600_000);
        await UntilSampled(primary);
        using var client = primary.Connect("default");

        using var observer = (lab.Sentinels.FirstOrDefault() ?? replica).Connect();
        await FreezeUntilWatched(lab, primary, observer);
        client.Write("SET", "{b}", "kept");
        primary.Thaw();
        Assert.Equal("OK", client.Read());

        await Eventually.Equal("OK", () => client.Send("SET", "{b}", "kept"), story: lab.Logs);
        await FreezeBetweenHeartbeats(lab, primary, observer);
        client.Write("SET", "{b}", "lost");
        foreach (var sentinel in lab.Sentinels)
            sentinel.Ask("SENTINEL", "SET", "mymaster", "down-after-milliseconds", "2000");
        foreach (var peer in lab.Nodes.Where(node => node != primary))
            peer.Ask("CONFIG", "SET", "cluster-node-timeout", "2000");
        await Eventually.Equal(("master", true), () => (replica.Role, primary.HasLogged("superseded ... [fenced]")), story: lab.Logs);
        primary.Thaw();
        Assert.Throws<IOException>(client.Read);
        await Eventually.Equal(replica.Address, () => primary.PrimaryAddress, story: lab.Logs);
        await Eventually.Equal("min-replicas-to-write\n0", () => primary.Ask("CONFIG", "GET", "min-replicas-to-write"), story: lab.Logs);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_full_primary_that_is_cut_off_together_with_a_replica_refuses_writes()
    {
        using var lab = await Lab.Sentinel().Up();
        List<Node> others = [lab.Nodes[2], .. lab.Sentinels];
        lab.SetDetectionTime(600_000);
        await UntilSampled(lab.First);
        await Eventually.Equal("armed", () => lab.First.LoopState);
        using var client = lab.First.Connect();
        client.Send("CONFIG", "SET", "maxclients", "1");
        others.ForEach(node => node.Freeze());
        await Eventually.Equal(true, () => client.Send("SET", "key", "1").StartsWith("-NOREPLICAS", StringComparison.Ordinal), story: lab.Logs);
        others.ForEach(node => node.Thaw());
        await Eventually.Equal("OK", () => client.Send("SET", "key", "1"), story: lab.Logs);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_primary_keeps_accepting_writes_while_its_only_replica_is_down()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        lab.SetDetectionTime(600_000);
        await UntilSampled(lab.First);
        lab.Nodes[1].Kill();

        // The loop asks for the client list each time it checks whether the primary is isolated.
        var before = Calls(lab.First, "client|list");
        await Eventually.Equal(true, () => Calls(lab.First, "client|list") > before + 5, story: lab.Logs);
        Assert.Equal(("OK", false), (lab.First.Ask("SET", "key", "1"), lab.First.HasLogged("[fenced]")));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("FENCE=no")]
    [InlineData("FENCE_SECONDS=598")]
    public async Task A_short_cut_stops_no_writes_without_the_fence_or_with_a_long_detection_time(string fact)
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        await File.AppendAllLinesAsync(Path.Combine(lab.First.Home, "conf", "node.env"), [fact]);
        await UntilSampled(lab.First);
        lab.Nodes[1].Freeze();
        lab.Sentinels.ForEach(sentinel => sentinel.Kill());

        var before = Calls(lab.First, "client|list");
        await Eventually.Equal(true, () => Calls(lab.First, "client|list") > before + 6, story: lab.Logs);
        Assert.Equal(("OK", false), (lab.First.Ask("SET", "key", "1"), lab.First.HasLogged("[fenced]")));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("sentinel")]
    [InlineData("cluster")]
    public async Task A_loop_with_new_scripts_fences_a_primary_that_was_cut_off_before_it_began(string failover)
    {
        using var lab = Lab.Small(failover);
        var primary = lab.First;
        primary.ScriptsFolder = NodeScript.Unpack();
        await lab.Up();
        lab.SetDetectionTime(600_000);
        await primary.SignalScripts("monitor-server", "STOP");
        foreach (var node in lab.AllNodes.Skip(1))
            node.Kill();

        await File.AppendAllTextAsync(Path.Combine(primary.ScriptsFolder, "node.sh"), "# changed\n");

        await Eventually.Equal(true, () => primary.HasLogged("[fenced]"), story: lab.Logs);
    }

    /// <summary>Waits until the node's loop has sampled it twice more, and so has seen its replica.</summary>
    private static async Task UntilSampled(Node node)
    {
        for (var samples = 0; samples < 2; samples++)
        {
            var before = SamplerLine(node);
            await Eventually.Equal(true, () => SamplerLine(node) is { } line && !string.Equals(line, before, StringComparison.Ordinal));
        }
    }

    /// <summary>Pauses the primary, and waits until its loop asks the observer whether it is being replaced.</summary>
    private static async Task FreezeUntilWatched(Lab lab, Node primary, RespConnection observer)
    {
        primary.Freeze();
        var before = Connections(observer);
        await Eventually.Equal(true, () => Connections(observer) > before + 2, story: lab.Logs);
    }

    /// <summary>An unanswered heartbeat would hold the fence back, and a slow loop can send one after the pause began.</summary>
    private static Task FreezeBetweenHeartbeats(Lab lab, Node primary, RespConnection observer) => Eventually.TrueAsync(async () =>
    {
        var heartbeats = Calls(primary, "client|getredir");
        await Eventually.Equal(true, () => Calls(primary, "client|getredir") > heartbeats + 1, story: lab.Logs);
        var loop = primary.Ask("CLIENT", "LIST")!.Split('\n').First(line => line.Contains("name=redisinfra-monitor:", StringComparison.Ordinal));
        var address = loop.Split(' ')[1]["addr=".Length..];

        await FreezeUntilWatched(lab, primary, observer);
        var socket = await ChildProcess.RunAsync(["ss", "-Htn", "state", "established", "src", primary.Address, "dst", address]);
        var hasUnreadBytes = !socket.Output.StartsWith("0 ", StringComparison.Ordinal);
        if (hasUnreadBytes)
            primary.Thaw();
        return !hasUnreadBytes;
    });

    private static string? SamplerLine(Node node) => node.Ask("CLIENT", "LIST")!.Split('\n')
        .FirstOrDefault(line => MessageAssert.Has("idle=0 ... cmd=info ... user=operator", line) && !line.Contains(" age=0 ", StringComparison.Ordinal));

    private static int Connections(RespConnection connection) => connection.Send("INFO", "stats").Split("\r\n")
        .Where(line => line.StartsWith("total_connections_received:", StringComparison.Ordinal))
        .Sum(line => int.Parse(line.Split(':')[1], CultureInfo.InvariantCulture));

    private static int Calls(Node node, string command) => node.Ask("INFO", "commandstats")!.Split("\r\n")
        .Where(line => line.StartsWith($"cmdstat_{command}:", StringComparison.Ordinal))
        .Sum(line => int.Parse(line.Split('=', ',')[1], CultureInfo.InvariantCulture));
}
