using System.Globalization;
using System.Text.Json.Nodes;
using StackExchange.Redis;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>The move to TLS through <c>tls.mode</c>, and back.</summary>
public sealed class TlsStepTests
{
    private const string Sentinel = "{ kind: sentinel, replicas: 1, sentinels: 3 }";

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_cluster_serves_both_ways_and_fails_over_at_each_step() => MoveAsync("{ kind: cluster }", "cache-shard-2-", "");

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(Sentinel, "")]
    [InlineData(Sentinel, "auth: { enabled: false }")]
    public Task Sentinels_fail_over_at_each_step(string topology, string settings) => MoveAsync(topology, "cache-node-", settings);

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("{ kind: standalone }")]
    [InlineData("{ kind: replication, replicas: 1 }")]
    [InlineData(Sentinel)]
    public async Task The_steps_lead_to_tls_and_back(string topology)
    {
        await using var project = new TestProject(LocalStacks.Cache(topology, ""));
        await project.Up();
        await project.RedisCli("cache-node-0", "cache", "SET", "kept", "yes");

        foreach (var mode in new[] { "allow", "prefer", "require", "prefer", "allow", null })
        {
            project.WriteStack(LocalStacks.Cache(topology, mode is null ? "" : TlsOf(mode)));
            await project.Up();
            await using var application = await ConnectAsync(project);
            Assert.Equal("yes", await application.GetDatabase().StringGetAsync("kept"));
        }
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Sentinels_fail_over_after_an_update_that_switched_only_the_data_nodes()
    {
        await using var project = new TestProject(LocalStacks.Cache("{ kind: sentinel, replicas: 2, sentinels: 3 }", TlsOf("allow")));
        await project.Up();
        string[] nodes = ["cache-node-0", "cache-node-1", "cache-node-2"];
        foreach (var node in nodes)
        {
            await project.RedisCli(node, "cache", "CONFIG", "SET", "tls-replication", "yes");
            await project.RedisCli(node, "cache", "CONFIG", "REWRITE");
        }

        await Eventually.TrueAsync(async () => (await InfoAsync(project, nodes[0])).Split("port=1220").Length == 3);
        await CrashAsync(project, nodes[0]);
        await Eventually.TrueAsync(async () =>
        {
            var survivors = await InfoAsync(project, nodes[1]) + await InfoAsync(project, nodes[2]);
            return survivors.Contains("role:master", StringComparison.Ordinal) && survivors.Contains("link_status:up", StringComparison.Ordinal);
        });

        project.WriteStack(LocalStacks.Cache("{ kind: sentinel, replicas: 2, sentinels: 3 }", TlsOf("prefer")));
        await project.Succeeds("up", "--skip-drills", "--yes"); // a node that is down cannot say who its clients are
    }

    /// <param name="restarted">The number of nodes that the killed update has restarted.</param>
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("allow", "prefer", 1)]
    [ThoroughData(null, "allow", 1)]
    [ThoroughData(null, "require", 3)]
    [ThoroughData("allow", null, 1)]
    [ThoroughData("prefer", "allow", 1)]
    [ThoroughData("prefer", "require", 1)]
    [ThoroughData("require", "prefer", 1)]
    [ThoroughData("require", null, 3)]
    public async Task A_killed_step_can_be_reverted(string? from, string? to, int restarted)
    {
        static string Stack(string? mode) => LocalStacks.Cache(Sentinel, mode is null ? "" : TlsOf(mode));
        await using var project = new TestProject(Stack(from));
        await project.Up();
        await project.RedisCli("cache-node-0", "cache", "SET", "kept", "yes");
        var servers = project.ServerIds();

        project.WriteStack(Stack(to));
        using (var update = project.Start("up", "--skip-drills"))
        {
            await Eventually.TrueAsync(() => servers.Except(project.ServerIds()).Count() >= restarted);
            update.Kill(entireProcessTree: true);
            await update.WaitForExitAsync();
        }

        project.WriteStack(Stack(from));
        await project.Up();
        await using var application = await ConnectAsync(project);
        Assert.Equal("yes", await application.GetDatabase().StringGetAsync("kept"));
        var encrypts = from is "prefer" or "require" ? "yes" : "no";
        Assert.Equal($"tls-replication\n{encrypts}", await project.RedisCli("cache-node-1", "cache", "CONFIG", "GET", "tls-replication"));
    }

    private static string TlsOf(string mode) => $"tls: {{ enabled: true, mode: {mode}, port: 12200 }}";

    /// <param name="nodePrefix">That of the shard which has the key <c>{x}</c>.</param>
    private static async Task MoveAsync(string topology, string nodePrefix, string settings)
    {
        string Stack(string mode) => LocalStacks.Cache(topology, $"{TlsOf(mode)}\n      {settings}");

        await using var project = new TestProject(LocalStacks.Cache(topology, settings));
        await project.Up();
        await using var plain = await ConnectAsync(project);
        await plain.GetDatabase().StringSetAsync("{x}", "kept");

        project.WriteStack(Stack("allow"));
        await project.Up();
        await FailOverAsync(project, nodePrefix);
        await AssertServedAsync(plain);

        var running = project.DataServerIds();
        project.WriteStack(Stack("prefer"));
        await project.Succeeds(["up", "--skip-drills", .. topology == Sentinel ? ["--yes"] : Array.Empty<string>()]);
        Assert.Equal(running, project.DataServerIds());
        await using var encrypted = await ConnectAsync(project, name: "moved");
        await AssertServedAsync(plain);
        await AssertServedAsync(encrypted);

        // A client that asks the sentinels soon follows them to the TLS port, and so leaves the plain-text one.
        await plain.DisposeAsync();
        var password = (string?)(await project.Outputs())["deployments"]!["cache"]!["password"];
        await using var straggler = await ConnectionMultiplexer.ConnectAsync("127.0.0.1:12100,name=straggler", options => options.Password = password);
        project.WriteStack(Stack("require"));
        foreach (var command in new[] { "status", "preview" })
        {
            var output = (await project.Succeeds(command, "--json")).Output;
            Assert.Contains("straggler", output, StringComparison.Ordinal);
            Assert.DoesNotContain("moved", output, StringComparison.Ordinal);
        }

        MessageAssert.Contains("without TLS ... straggler ... [confirmation-required]", (await project.Run("up")).Error);
        Assert.Equal(running, project.DataServerIds());

        await straggler.CloseAsync();
        await Eventually.TrueAsync(async () => (await project.Succeeds("status", "--json")).Output.Contains("now: none", StringComparison.Ordinal));

        project.WriteStack(Stack("prefer"));
        await FailOverAsync(project, nodePrefix);
        project.WriteStack(Stack("require"));
        await project.Up();
        await AssertServedAsync(encrypted);
        Assert.Equal("port\n0", await project.RedisCli($"{nodePrefix}0", "cache", "CONFIG", "GET", "port"));
    }

    /// <summary>Kills a shard's primary, waits for its successor, and lets an update start it again.</summary>
    private static async Task FailOverAsync(TestProject project, string nodePrefix)
    {
        async Task<bool> IsPrimaryAsync(string node) => (await InfoAsync(project, node)).Contains("role:master", StringComparison.Ordinal);

        var (first, second) = ($"{nodePrefix}0", $"{nodePrefix}1");
        var (primary, replica) = await IsPrimaryAsync(first) ? (first, second) : (second, first);
        await CrashAsync(project, primary);
        await Eventually.TrueAsync(() => IsPrimaryAsync(replica));
        await project.Up();
    }

    private static async Task CrashAsync(TestProject project, string node)
    {
        var id = await File.ReadAllTextAsync(project.DeploymentPath("cache", $"{node}/run/pid"));
        using var server = System.Diagnostics.Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture));
        server.Kill();
    }

    private static Task<string> InfoAsync(TestProject project, string node) => project.RedisCli(node, "cache", "INFO", "replication");

    private static Task AssertServedAsync(ConnectionMultiplexer application) => Eventually.TrueAsync(async () =>
    {
        try
        {
            return await application.GetDatabase().StringGetAsync("{x}") == "kept";
        }
        catch (Exception e) when (FailedCommand.Is(e))
        {
            return false;
        }
    });

    private static async Task<ConnectionMultiplexer> ConnectAsync(TestProject project, string name = "application")
    {
        var outputs = (JsonObject)(await project.Outputs())["deployments"]!["cache"]!;
        outputs["connectionString"] = $"{outputs["connectionString"]},name={name}";
        return await Application.ConnectAsync(outputs);
    }
}
