namespace RedisInfra.Cli.Tests.Commands;

/// <summary>A broken production rule stops what would deploy, and nothing that reads or saves the data.</summary>
public sealed class ProductionBreachTests
{
    [Fact, Runs(Needs.Linux)]
    public async Task The_backups_of_a_stack_that_breaks_a_rule_stay_within_reach()
    {
        using var rig = new ProjectRig();
        rig["Pulumi.yaml"] = "name: redisinfra\n";
        rig["Pulumi.shop-prod.yaml"] = """
            config:
              redisinfra:deployments:
                cache: { topology: { kind: standalone }, platform: { kind: local }, backup: { to: { directory: backups } } }
            """;

        foreach (var command in new string[][] { ["up"], ["preview"], ["render", "--out", "out"] })
        {
            Assert.Equal(2, await rig.RunAsync([.. command, "--stack", "shop-prod"]));
            MessageAssert.Contains("cache.backup.schedule: ... [production-rule]", rig.Error);
        }

        Assert.Equal((0, ""), (await rig.RunAsync("backups", "--stack", "shop-prod"), rig.Error));
    }

    [Fact, Runs(Needs.Linux)]
    public async Task A_placeholder_password_stops_the_update_but_not_the_backups()
    {
        using var rig = new ProjectRig();
        rig["Pulumi.yaml"] = "name: redisinfra\n";
        rig["Pulumi.local.yaml"] = """
            config:
              redisinfra:deployments:
                cache: { topology: { kind: standalone }, platform: { kind: local }, auth: { password: $REDIS_PASSWORD }, backup: { to: { directory: backups } } }
            """;

        Assert.Equal(2, await rig.RunAsync("up"));
        MessageAssert.Contains("cache.auth.password: ... [secret-placeholder]", rig.Error);
        Assert.Equal((0, ""), (await rig.RunAsync("backups"), rig.Error));
    }
}
