using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A promoted replica restarts as the primary, although Redis keeps <c>replicaof</c> in its file until CONFIG REWRITE.</summary>
public sealed class PromotedTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_manually_promoted_replica_restarts_as_the_primary()
    {
        using var lab = await Lab.Manual(nodes: 2).Up();
        lab.Write(20);
        lab.First.Kill();
        var replica = lab.Nodes[1];
        Assert.Equal("OK", replica.Ask("REPLICAOF", "NO", "ONE"));
        var configuration = Path.Combine(replica.DataDirectory, "redis.conf");
        await Eventually.Equal(expected: false, () => File.ReadAllText(configuration).Contains("\nreplicaof ", StringComparison.Ordinal), story: lab.Logs);

        replica.Kill();
        replica.Start();
        await Eventually.Equal(("master", "20"), () => (replica.Role, replica.Ask("DBSIZE")), story: lab.Logs);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_reconcile_promotes_the_planned_primary_again_because_clients_write_to_it()
    {
        using var lab = await Lab.Manual().Up();
        lab.Write(20);
        Assert.Equal(0, (await lab.First.Run("stop")).ExitCode);
        lab.First.Start();
        await Eventually.Equal("up", () => lab.First.Info("master_link_status"), story: lab.Logs);
        MessageAssert.Contains($"{lab.First.Address} ... [wrong-primary]", (await lab.Formed()).Output);

        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
        Assert.Equal(("master", 20), (lab.First.Role, lab.Count()));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_primary_that_crashed_before_its_promotion_was_saved_restarts_as_the_primary()
    {
        using var lab = await Lab.Manual(nodes: 2).Up();
        lab.Write(20);
        lab.First.Kill();
        await File.AppendAllTextAsync(Path.Combine(lab.First.DataDirectory, "redis.conf"), $"\nreplicaof {lab.Nodes[1].Address.Replace(':', ' ')}\n");
        lab.First.Start();
        await Eventually.Equal(("master", lab.First.Address), () => (lab.First.Role, lab.Nodes[1].PrimaryAddress), story: lab.Logs);
        Assert.Equal(20, lab.Count());
    }
}
