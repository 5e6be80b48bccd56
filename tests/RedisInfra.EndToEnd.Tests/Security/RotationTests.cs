using System.Globalization;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Rotating passwords, certificates and the CA while a client keeps reconnecting.</summary>
public sealed class RotationTests
{
    private const string Tls = "tls: { enabled: true, clientCertificates: required }";

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("{ kind: sentinel, replicas: 1, sentinels: 3 }")]
    [InlineData("{ kind: cluster, shards: 3, replicasPerShard: 1 }")]
    public async Task A_client_that_reloads_its_secrets_after_each_rotation_sees_no_error(string topology)
    {
        await using var project = new TestProject(LocalStacks.Cache(topology, Tls));
        await project.Up();
        var servers = project.DataServerIds();
        var secrets = new HashSet<string>(SecretsOf(project), StringComparer.Ordinal);
        var application = await Application.StartAsync(project);
        var commandLines = new CommandLineSampler();
        string[][] round = [[], ["--certificates"]];
        string[][] rotations = [.. round, .. round];
        foreach (var options in rotations)
        {
            await project.Succeeds(["rotate", .. options]);
            var changed = SecretsOf(project).Count(secrets.Add);
            Assert.True(changed > 0);
            await application.ReloadOutputsAsync(project);
        }

        var last = await application.StopAsync();
        Assert.Empty(application.Failures);
        Assert.True(application.Written > 0);
        Assert.Equal(application.Written.ToString(CultureInfo.InvariantCulture), last);
        Assert.Equal(servers, project.DataServerIds());

        var seen = string.Concat([.. commandLines.Stop(), .. LogsOf(project), await File.ReadAllTextAsync(project.StateFile)]);
        Assert.DoesNotContain(secrets, secret => seen.Contains(secret, StringComparison.Ordinal));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task The_previous_password_expires_after_the_grace_period_or_the_next_rotation()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: standalone }", "auth: { users: { shop: { keys: [\"*\"] } } }"));
        await project.Up();
        var first = await PasswordAsync(project);
        await project.Succeeds("rotate", "--grace", "1s");
        var second = await PasswordAsync(project);
        Assert.Equal((false, true), (await MayLogIn(project, first), await MayLogIn(project, second)));

        await project.Succeeds("rotate", "--user", "shop");
        Assert.True(await MayLogIn(project, second));
        await project.Succeeds("rotate");
        var third = await PasswordAsync(project);
        Assert.Equal((true, true), (await MayLogIn(project, second), await MayLogIn(project, third)));
        await project.Succeeds("rotate");
        Assert.Equal((false, true), (await MayLogIn(project, second), await MayLogIn(project, third)));
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Skipping_a_rotation_number_is_refused_for_passwords_and_certificates()
    {
        const string Topology = "{ kind: standalone }";
        await using var project = new TestProject(LocalStacks.Cache(Topology, "auth: { rotation: 0 }"));
        await project.Up();
        var servers = project.ServerIds();
        project.WriteStack(LocalStacks.Cache(Topology, "auth: { rotation: 5 }"));
        MessageAssert.Contains("cache.auth.rotation: 5: ... [rotation-skipped]", (await project.Run("up")).Error);
        Assert.Equal(servers, project.ServerIds());

        string WithTls(string tls) =>
            LocalStacks.Cache(Topology, "auth: { rotation: 0 }").Replace("failover:", $"tls: {tls}\n      failover:", StringComparison.Ordinal);
        project.WriteStack(WithTls("{ enabled: true }"));
        await project.Up();
        project.WriteStack(WithTls("{ enabled: true, rotation: 2 }"));
        var refused = await project.Run("up");
        Assert.Equal(2, refused.ExitCode);
        MessageAssert.Contains("cache.tls.rotation: 2: ... [rotation-skipped]", refused.Error);
        Assert.Equal("PONG", await project.RedisCli("cache-node-0", "cache", "PING"));
    }

    private static async Task<string> PasswordAsync(TestProject project) => (string)(await project.Outputs())["deployments"]!["cache"]!["password"]!;

    private static async Task<bool> MayLogIn(TestProject project, string password) =>
        await project.RedisCli("cache-node-0", "cache", "AUTH", "default", password) == "OK";

    /// <summary>Returns the nodes' internal passwords, and the middle line of each private key.</summary>
    private static IEnumerable<string> SecretsOf(TestProject project) =>
        from home in Directory.EnumerateDirectories(project.DeploymentPath("cache", ""))
        from name in new[] { "operator", "replication", "tls.key" }
        let file = Path.Combine(home, "secrets", name)
        where File.Exists(file)
        let lines = File.ReadAllLines(file)
        select lines[lines.Length / 2];

    private static IEnumerable<string> LogsOf(TestProject project) =>
        Directory.EnumerateFiles(project.DeploymentPath("cache", ""), "log", SearchOption.AllDirectories).Select(File.ReadAllText);
}
