using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>During an upgrade, nodes with the scripts of an earlier release fail over together with the others.</summary>
public sealed class MixedReleaseTests
{
    /// <summary>The last release whose replicas took over without an election.</summary>
    private const string WithoutElection = "96f5f0fb";

    /// <summary>The last release whose role commands did not check their premises.</summary>
    private const string WithoutPremises = "632c97d8";

    [Theory, Runs(Tier.Thorough, Needs.Redis, "git")]
    [InlineData(WithoutElection, "sentinel", 0)]
    [InlineData(WithoutPremises, "sentinel", 1)]
    [InlineData(WithoutPremises, "cluster", 0)]
    public async Task Switchovers_crashes_and_lost_disks_keep_the_data(string release, string failover, int firstOldNode)
    {
        using var lab = Lab.Of(failover).WithFastFailover();
        var released = await ReleasedScripts(release);
        foreach (var node in lab.AllNodes.Where((_, index) => index % 2 == firstOldNode))
            node.ScriptsFolder = released;
        await lab.Up();
        lab.Write(100);
        foreach (var fault in (string[])["stop", "stop", "crash", "crash", "rebirth", "rebirth"])
        {
            var primary = lab.Primary();
            await Eventually.Equal(lab.FirstShard.Count() - 1, () => primary.Watchers, story: lab.Logs);
            if (fault is "stop")
                Assert.DoesNotContain(Codes.SwitchoverFailed, (await primary.Run("stop")).Output, StringComparison.Ordinal);
            primary.Kill();
            if (fault is "rebirth")
                primary.LoseDataset();
            else
                await Eventually.Equal(1, () => lab.FirstShard.Count(node => node.Role is "master"), story: lab.Logs);
            primary.Start();
            await lab.Form();
            Assert.NotSame(primary, lab.Primary());
            Assert.Equal(100, lab.Count());
        }

        Assert.DoesNotContain("[split-brain]", lab.Logs(), StringComparison.Ordinal);
    }

    private static async Task<string> ReleasedScripts(string release)
    {
        var folder = NodeScript.Unpack();
        const string extract = """
            cd "$0" && cd "$(git rev-parse --show-toplevel)" && git archive "$1" components/RedisInfra.Topology/Scripts | tar -x -C "$2" --transform 's|.*/||'
            """;
        string[] command = ["sh", "-c", extract, AppContext.BaseDirectory, release, folder];
        ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command), command);
        return folder;
    }
}
