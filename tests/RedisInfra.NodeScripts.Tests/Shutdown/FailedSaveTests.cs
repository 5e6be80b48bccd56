using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A server that cannot save, as on a full disk, is not stopped while it has the only copy of its data.</summary>
public sealed class FailedSaveTests
{
    private const int Keys = 300;

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_AOF_stays_enabled_until_a_snapshot_has_succeeded()
    {
        using var lab = await Lab.Standalone().WithPersistence("aof").Up();
        lab.Write(Keys);
        var snapshots = Obstruct(lab.First);
        Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "rdb-key-save-delay", "5000")); // the save starts and fails only at its end
        var planned = Path.Combine(lab.First.Home, "replaced.conf");
        File.Copy(Path.Combine(lab.First.Home, "conf", "redis.conf"), planned);
        lab.WithPersistence("rdb");
        var (exitCode, output) = await lab.First.Run("apply", planned);
        Assert.NotEqual(0, exitCode);
        Assert.Contains("[save-failed]", output, StringComparison.Ordinal);

        lab.First.Kill();
        Directory.Delete(snapshots, recursive: true);
        lab.First.Start();
        await lab.Form();
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_server_that_cannot_save_is_not_stopped()
    {
        using var lab = await Lab.Standalone().WithPersistence("rdb").Up();
        lab.Write(Keys);
        var snapshots = Obstruct(lab.First);
        var (exitCode, output) = await lab.First.Run(["stop"], new() { ["STOP_SECONDS"] = "2" });
        Assert.Equal(4, exitCode);
        Assert.Contains("[save-failed]", output, StringComparison.Ordinal);
        Assert.Equal(Keys, lab.Count());

        Directory.Delete(snapshots, recursive: true);
        Assert.Equal((0, ""), await lab.First.Run("stop"));
        lab.First.Start();
        await lab.Form();
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_replica_that_cannot_save_stops_because_its_primary_has_the_data()
    {
        using var lab = await Lab.Small("manual").WithPersistence("rdb").Up();
        lab.Write(Keys);
        var snapshots = Obstruct(lab.Nodes[1]);
        Assert.Equal((0, ""), await lab.Nodes[1].Run("stop"));
        Directory.Delete(snapshots, recursive: true);
        lab.Nodes[1].Start();
        await lab.Form();
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_primary_that_cannot_save_hands_over()
    {
        using var lab = await Lab.Small("manual").WithPersistence("rdb").Up();
        lab.Write(Keys);
        Obstruct(lab.First);
        await Eventually.Equal("Background saving started", () => lab.First.Ask("BGSAVE")); // the save for the replica's full sync may still be running
        await Eventually.Equal(true, () => lab.First.Ask("PING")!.Contains("MISCONF", StringComparison.Ordinal));
        var (exitCode, output) = await lab.First.Run("stop");
        Assert.True(exitCode == 0, output);
        Assert.Equal("master", lab.Nodes[1].Role);
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_node_reports_in_advance_that_stopping_would_lose_data()
    {
        using var lab = await Lab.Small("manual").WithPersistence("none").Up();
        lab.Write(Keys);
        var snapshots = lab.Nodes.Select(Obstruct).ToList();
        Assert.Equal((0, ""), await lab.Nodes[1].Run("savable")); // its primary has the same
        var (exitCode, output) = await lab.First.Run("savable");
        Assert.Equal(4, exitCode);
        Assert.Contains("[save-failed]", output, StringComparison.Ordinal);

        Directory.Delete(snapshots[0], recursive: true);
        Assert.Equal((0, ""), await lab.First.Run("savable"));
        Assert.False(File.Exists(snapshots[0])); // a leftover snapshot could later be loaded as current data
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task An_unresponsive_node_is_not_safe_to_stop()
    {
        using var lab = await Lab.Standalone().WithPersistence("none").Up();
        Assert.Equal("OK", lab.First.Ask("CLIENT", "PAUSE", "60000", "ALL"));
        var (exitCode, output) = await lab.First.Run(["savable"], new() { ["ANSWER_SECONDS"] = "1" });
        Assert.Equal(4, exitCode);
        Assert.Contains("[no-answer]", output, StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_server_that_is_still_saving_is_allowed_to_finish()
    {
        using var lab = await Lab.Standalone().WithPersistence("rdb").Up();
        lab.Write(Keys);
        Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "rdb-key-save-delay", "20000"));
        var (exitCode, output) = await lab.First.Run(["stop"], new() { ["STOP_SECONDS"] = "1" });
        Assert.Equal(4, exitCode);
        Assert.Contains("[still-saving]", output, StringComparison.Ordinal);
        await Eventually.Equal(expected: false, () => lab.First.Running);

        lab.First.Start();
        await lab.Form();
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_stop_waits_beyond_its_timeout_for_a_save_that_advances()
    {
        using var lab = await Lab.Standalone().WithPersistence("rdb").Up();
        lab.First.Ask("EVAL", "for i = 1, 400 do redis.call('SET', i, string.rep('x', 8000)) end return 1", "0");
        Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "rdb-key-save-delay", "55000", "rdbcompression", "no"));

        // The save takes 22 s. Progress is read every 5 s, so the server has at least 10 s to exit after its last byte.
        var (exitCode, output) = await lab.First.Run(["stop"], new() { ["STOP_SECONDS"] = "15" });

        Assert.True(exitCode == 0, output);
        MessageAssert.Contains("bytes written ... [progress]", output);
    }

    /// <summary>Makes saves fail by putting a directory at the snapshot's path. Unlike file permissions this works for root, and it fills no disk.</summary>
    private static string Obstruct(Node node)
    {
        var snapshot = Path.Combine(node.DataDirectory, "dump.rdb");
        File.Delete(snapshot);
        Directory.CreateDirectory(Path.Combine(snapshot, "in the way"));
        return snapshot;
    }
}
