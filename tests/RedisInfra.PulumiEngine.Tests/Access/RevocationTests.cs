namespace RedisInfra.PulumiEngine.Tests;

/// <summary><c>redisinfra revoke</c> beside the connections of the leaked passwords, and the stack files from before it.</summary>
public sealed class RevocationTests
{
    private const string Leaked = "the-password-that-leaked", Replacement = "the-password-that-follows";

    [Fact, Runs(Tier.Ci, Needs.Redis, Needs.Isolation)]
    public Task A_revoked_password_loses_its_connections_and_never_comes_back() => RevokeAsync(EngineStack.Embedded, LocalCache.Standalone);

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.Isolation)]
    public Task A_password_is_revoked_under_Pulumi() => RevokeAsync(EngineStack.Pulumi, "{ kind: sentinel, replicas: 1, sentinels: 3 }");

    private static async Task RevokeAsync(string engine, string topology)
    {
        string File(string password, int rotation = 0) => LocalCache.StackFile(
            topology, $"auth: {{ password: {password}, rotation: 1, users: {{ shop: {{ keys: ['shop:*'], rotation: {rotation} }} }} }}");
        await using var stack = await EngineStack.Init(engine, File(Leaked));
        await stack.Deploy(File(Leaked));
        async Task<ProcessResult> RunAsync(int exitCode, params string[] arguments)
        {
            var run = await stack.Command(arguments);
            Assert.True(run.ExitCode == exitCode, run.ToString());
            return run;
        }

        async Task AssertRevokesAsync(Writer leaked, Writer other)
        {
            await leaked.StartAsync();
            await other.StartAsync();
            await RunAsync(0, "revoke", "--user", leaked.User);
            Assert.Equal(
                (false, false, true),
                (await leaked.WritesOnOpenConnectionAsync(), await leaked.WritesOnNewConnectionAsync(), await other.WritesOnOpenConnectionAsync()));
        }

        async Task<Writer> ShopAsync() => new("shop", (string)(await stack.Outputs())["deployments"]!["cache"]!["users"]!["shop"]!["password"]!);

        // A supplied password needs a successor, which the command deploys.
        Assert.Contains("[no-new-password]", (await RunAsync(1, "revoke", "--user", "default")).Error, StringComparison.Ordinal);
        stack.Write(File(Replacement, rotation: 1));
        MessageAssert.Contains("shop.rotation ... [changes-not-applied]", (await RunAsync(1, "revoke", "--user", "default")).Error);
        stack.Write(File(Replacement));
        using Writer supplied = new("default", Leaked), replaced = new("default", Replacement), generated = await ShopAsync();
        await AssertRevokesAsync(supplied, generated);
        await AssertRevokesAsync(generated, replaced);
        await stack.AssertNoChanges(File(Replacement, rotation: 1));

        foreach (var (stale, code) in new[] { (File(Replacement), "[rotation-behind]"), (File(Leaked, rotation: 1), "[password-revoked]") })
        {
            var refused = await stack.Up(stale);
            Assert.True(refused.ExitCode != 0 && refused.ToString().Contains(code, StringComparison.Ordinal), refused.ToString());
        }

        // The nodes' own connections are closed too, and must recover. The other generated passwords change with the usual overlap.
        stack.Write(File(Replacement, rotation: 1));
        using Writer owner = new("operator", await System.IO.File.ReadAllTextAsync(stack.Project.DeploymentPath("cache", "form/secrets/operator"))),
            overlapping = await ShopAsync();
        await AssertRevokesAsync(owner, overlapping);
        await RunAsync(0, "revoke", "--user", "replication");
        await RunAsync(0, "restart");
        MessageAssert.Contains("shop ... UTC ... [previous-password]", string.Join(' ', (await RunAsync(0, "status")).ToString().Split()));
        Assert.Equal((false, false), (await supplied.WritesOnNewConnectionAsync(), await generated.WritesOnNewConnectionAsync()));
    }
}
