using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A primary refuses writes while it may be replaced without knowing it. The <c>partition</c> drill's tests check that this comes before the election.</summary>
public sealed class FenceTests
{
    [RedisTheory(Effort.Ci)]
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

    [RedisFact(Effort.Ci)]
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

    [RedisFact(Effort.Ci)]
    public async Task A_primary_keeps_accepting_writes_while_its_only_replica_is_down()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        await UntilSampled(lab.First);
        lab.Nodes[1].Kill();

        // The loop asks for the client list each time it checks whether the primary is isolated.
        var before = Calls(lab.First, "client|list");
        await Eventually.Equal(true, () => Calls(lab.First, "client|list") > before + 5, story: lab.Logs);
        Assert.Equal(("OK", false), (lab.First.Ask("SET", "key", "1"), lab.First.HasLogged("[fenced]")));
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

    private static string? SamplerLine(Node node) => node.Ask("CLIENT", "LIST")!.Split('\n')
        .FirstOrDefault(line => MessageAssert.Has("idle=0 ... cmd=info ... user=operator", line) && !line.Contains(" age=0 ", StringComparison.Ordinal));

    private static int Calls(Node node, string command) => node.Ask("INFO", "commandstats")!.Split("\r\n")
        .Where(line => line.StartsWith($"cmdstat_{command}:", StringComparison.Ordinal))
        .Sum(line => int.Parse(line.Split('=', ',')[1], CultureInfo.InvariantCulture));
}
