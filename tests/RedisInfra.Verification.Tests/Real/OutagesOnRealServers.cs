using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Status reports the error of a server that rejects clients, and the keys check notices a server that lost its files.</summary>
public sealed class OutagesOnRealServers(OutagesOnRealServers.Fixture fixture) : IClassFixture<OutagesOnRealServers.Fixture>
{
    [Theory, Runs(Needs.Redis)]
    [InlineData("maxmemory", "1", "OOM ... [writes-rejected]")]
    [InlineData("min-replicas-to-write", "1", "NOREPLICAS ... [writes-rejected]")]
    [InlineData("maxclients", "1", "max number of clients ... [maxclients] ... [role-unknown]")]
    public async Task A_limit_that_turns_applications_away_is_quoted(string directive, string value, string expected)
    {
        var deployment = await fixture.RunningAsync();
        var node = deployment.Nodes.Single();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        var planned = (await nodes.ListAsync(node, Login.Operator, "CONFIG", "GET", directive))[1];
        await nodes.TextAsync(node, Login.Operator, "CONFIG", "SET", directive, value);

        await UntilStatusHasAsync(deployment, expected);

        await nodes.TextAsync(node, Login.Operator, "CONFIG", "SET", directive, planned);
        await Eventually.TrueAsync(async () => (await fixture.Verifier.StatusAsync(deployment)).Problems.IsEmpty);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_server_that_cannot_save_is_quoted()
    {
        await using var deployment = await RealDeployment.StartAsync(new StandaloneTopology(), new() { Persistence = new() { Mode = PersistenceMode.Rdb } }, 21820);
        var node = deployment.Running.Nodes.Single();
        using var nodes = new RedisNodes(deployment.Running, TimeProvider.System);
        Directory.CreateDirectory(Path.Combine((await nodes.ListAsync(node, Login.Operator, "CONFIG", "GET", "dir"))[1], "dump.rdb", "in the way"));
        await nodes.TextAsync(node, Login.Operator, "BGSAVE");

        await UntilStatusHasAsync(deployment.Running, "MISCONF ... [writes-rejected] ... [save-failed]");
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_busy_server_is_quoted()
    {
        await using var deployment = await RealDeployment.StartAsync(new StandaloneTopology(), new(), 21840);
        using var nodes = new RedisNodes(deployment.Running, TimeProvider.System);
        using var connection = await nodes.LogInAsync(deployment.Running.Nodes[0], AclUsers.Operator, deployment.Running.OperatorPassword!);
        await connection.AskAsync("CONFIG", "SET", "busy-reply-threshold", "10");
        _ = connection.AskAsync("EVAL", "while true do end", "0");

        await UntilStatusHasAsync(deployment.Running, "BUSY ... [busy]");
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Lost_files_fail_the_keys_check_although_no_key_was_counted_and_a_crash_does_not()
    {
        await using var real = await RealDeployment.StartAsync(new StandaloneTopology(), new(), 21860);
        var (deployment, control) = (real.Running, real.Running.Nodes[0].Control!);
        async Task<KeyCensus> CountAsync() => (await fixture.Verifier.CountAsync(deployment, settles: true, CancellationToken.None))!;
        var recorded = await CountAsync();

        await RealDeployment.ShAsync($"{control.Crash}; {control.Restart}");
        var crashed = new KeyLoss(deployment, await CountAsync()).Judge(before: null, recorded);
        Assert.Equal((VerificationStatus.Passed, null), (crashed.Status, crashed.Warning));

        await RealDeployment.ShAsync(control.Rebirth!);
        MessageAssert.Contains("[shard-empty]", new KeyLoss(deployment, await CountAsync()).Judge(before: null, recorded).Detail);
    }

    private Task UntilStatusHasAsync(RunningDeployment deployment, string expected) =>
        Eventually.TrueAsync(async () => MessageAssert.Has(expected, string.Join("; ", (await fixture.Verifier.StatusAsync(deployment)).Problems)));

    public sealed class Fixture() : RealFixture(new StandaloneTopology(), new RedisSettings(), 21800);
}
