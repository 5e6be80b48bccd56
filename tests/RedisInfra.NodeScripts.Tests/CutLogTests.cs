using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A primary's log ends within a write, and a change restarts its replicas before it is back (chaos, seed 8203566).</summary>
[Trait("Entry", "3")]
public sealed class CutLogTests
{
    private const int Keys = 300;

    [RedisFact]
    public async Task Replicas_that_were_restarted_since_its_end_keep_what_it_lost()
    {
        using var lab = await Lab.Manual().Up();
        await WriteAndCut(lab, bytes: 4001);
        await Restart(lab.Nodes[1]);
        await Restart(lab.Nodes[2]);
        await Restart(lab.Nodes[2]);
        lab.First.Start();
        await lab.Form();
        Assert.Equal(Keys, lab.Count());
    }

    [RedisFact]
    public async Task It_keeps_its_log_where_one_that_was_away_might_be_chosen_instead()
    {
        using var lab = await Lab.Manual().Up();
        lab.Write(Keys / 2);
        Assert.Equal(0, (await lab.Nodes[1].Run("stop")).ExitCode);
        await WriteAndCut(lab, bytes: 5);
        await Restart(lab.Nodes[1]);
        await Restart(lab.Nodes[2]);
        lab.First.Start();
        await lab.Form();
        Assert.Equal(Keys - 1, lab.Count());
    }

    private static async Task WriteAndCut(Lab lab, int bytes)
    {
        Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "appendfsync", "always"));
        Assert.All(Enumerable.Range(0, Keys), key => Assert.Equal("OK", lab.First.Ask("SET", $"key-{key}", "value")));
        await Eventually.Equal(true, () => lab.Nodes.Where(node => node.Running).All(node => node.Ask("DBSIZE") == $"{Keys}"));
        lab.First.Kill();
        await using var log = File.OpenWrite(Directory.GetFiles(Path.Combine(lab.First.DataDirectory, "appendonlydir"), "*.incr.aof").Single());
        log.SetLength(log.Length - bytes);
    }

    private static async Task Restart(Node replica)
    {
        Assert.Equal(0, (await replica.Run("stop")).ExitCode);
        await Eventually.Equal(false, () => replica.Running);
        replica.Start();
        await Eventually.Equal("0", () => replica.Info("loading"));
    }
}
