using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Data files from a newer server version, which the installed server cannot read.</summary>
public sealed class FormatTests
{
    [Theory, Runs(Needs.Redis)]
    [InlineData("aof")]
    [InlineData("none")]
    public async Task A_primary_with_data_from_a_newer_version_waits_and_keeps_its_files(string mode)
    {
        using var lab = await Lab.Standalone().WithPersistence(mode).Up();
        lab.Write(10);
        var format = await StopAndMarkAsNewer(lab.First);
        lab.First.Start();
        await Eventually.Equal(expected: true, () => lab.First.HasLogged("[data-too-new]"));
        Assert.Null(lab.First.Role);

        lab.First.Kill();
        await File.WriteAllTextAsync(FormatOf(lab.First), format);
        lab.First.Start();
        await lab.Form();
        Assert.Equal(mode is "none" ? 0 : 10, lab.Count());
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData("manual")]
    [ThoroughData("cluster")]
    public async Task A_replica_with_data_from_a_newer_version_resyncs_from_its_primary(string failover)
    {
        using var lab = await Lab.Of(failover).Up();
        lab.Write(10);
        var replica = lab.FirstShard.First(node => node.Role is "slave");
        await StopAndMarkAsNewer(replica);
        replica.Start();
        await lab.Form();
        Assert.Equal("slave", replica.Role);
        Assert.Equal(lab.Primary().Ask("DBSIZE"), replica.Ask("DBSIZE"));
        Assert.Single(Directory.GetDirectories(replica.DataDirectory, "damaged-*"));
    }

    /// <summary>Stops the node and marks its data with a newer format version. Returns the previous version.</summary>
    private static async Task<string> StopAndMarkAsNewer(Node node)
    {
        await Eventually.Equal(expected: true, () => File.Exists(FormatOf(node)));
        Assert.Equal(0, (await node.Run("stop")).ExitCode);
        var format = await File.ReadAllTextAsync(FormatOf(node));
        await File.WriteAllTextAsync(FormatOf(node), "79");
        return format;
    }

    private static string FormatOf(Node node) => Path.Combine(node.DataDirectory, "format");
}
