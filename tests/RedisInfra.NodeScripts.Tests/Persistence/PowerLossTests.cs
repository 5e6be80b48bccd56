using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>After a power loss, a primary's AOF looks complete, but lacks the writes since its last fsync.</summary>
public sealed class PowerLossTests
{
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("manual")]
    [ThoroughData("sentinel")]
    [ThoroughData("cluster")]
    public async Task A_single_write_that_a_replica_confirmed_survives(string failover)
    {
        using var lab = await (failover is "manual" ? Lab.Small(failover).WithFailback() : Lab.Small(failover)).Up();
        lab.SetDetectionTime(600_000);
        var (primary, replica) = (lab.First, lab.Nodes[1]);
        Assert.True(primary.WriteAndReplicate("{b}", "flushed"));
        var (aof, record) = (Path.Combine(primary.DataDirectory, "appendonlydir", "appendonly.aof.1.incr.aof"), Path.Combine(primary.DataDirectory, "place"));
        await Eventually.Equal(true, () => primary.HasRecordedItsAof && replica.HasRecordedItsAof);
        var (flushed, recorded) = (await File.ReadAllBytesAsync(aof), await File.ReadAllTextAsync(record));
        await Eventually.Equal(true, () => primary.WriteAndReplicate("{b}", "confirmed"));

        primary.Kill();
        await Eventually.Equal(true, () => primary.Scripts("monitor-server").Length == 0);
        await File.WriteAllBytesAsync(aof, flushed);
        var boot = (await File.ReadAllTextAsync("/proc/sys/kernel/random/boot_id")).Trim();
        await File.WriteAllTextAsync(record, recorded.Replace(boot, Guid.Empty.ToString(), StringComparison.Ordinal));
        primary.Start();

        // Clients without voters write to the planned primary, so that node takes its role back without an update.
        var expected = failover is "manual" ? "master" : "slave";
        await Eventually.Equal((expected, "1"), () => (primary.Role, primary.Ask("DBSIZE")), seconds: 120, lab.Logs);
        await Eventually.Equal("confirmed", () => (failover is "manual" ? primary : replica).Ask("GET", "{b}"), story: lab.Logs);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Messages_that_the_AOF_leaves_out_do_not_cost_a_crashed_primary_its_role()
    {
        using var lab = await Lab.Small("sentinel").Up();
        lab.SetDetectionTime(600_000);
        lab.Write(10);
        await Eventually.Equal(true, () => lab.First.HasRecordedItsAof);
        lab.First.Ask("PUBLISH", "news", new string('x', 100));

        Lab.Crash([lab.First], filesStay: true);

        await Eventually.Equal(true, () => lab.First.Role is not null, story: lab.Logs);
        Assert.Equal("master", lab.First.Role);
    }
}
