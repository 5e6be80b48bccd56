using System.Collections.Immutable;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>The users check tests each user's real permissions, and reports differences from the plan by node and user.</summary>
public sealed class UsersOnRealServers(UsersOnRealServers.Fixture fixture) : IClassFixture<UsersOnRealServers.Fixture>
{
    private static readonly AuthSettings s_auth = new()
    {
        Users = new Dictionary<string, UserSettings>(StringComparer.Ordinal)
        {
            ["shop"] = new() { Keys = ["shop:*", "basket:?:*", "stock"] },
            ["reader"] = new() { Keys = ["audit:*"], Commands = ["read"] },
            ["moved"] = new() { Keys = ["~cart:*", "%R~price:*", "%W~log:*", "%R~stock"], Channels = ["&cart:*"] },
            ["web"] = new() { Keys = ["allkeys", "web:*"], Channels = ["allchannels"], Commands = ["readwrite", "+flushdb", "+keys"] },
            ["Mail_EU+1@shop:main"] = new() { Keys = ["mail:*"] },
            ["c.at"] = new() { Keys = ["pets:*"] }, // as a pattern, it would match the next name
            ["chat"] = new() { Channels = ["room:*", "lobby"] },
            ["all"] = new() { Keys = ["*"], Channels = ["*"], Commands = ["+@hash", "-hdel", "+del"] },
        }.ToImmutableSortedDictionary(StringComparer.Ordinal),
        DisabledCommands = ["eval"],
    };

    [Fact, Runs(Needs.Redis)]
    public async Task Every_check_passes_and_no_key_stays_behind()
    {
        Expect.Passed(await fixture.CheckAsync(), "tls", "cluster", "exporter");
        using var nodes = new RedisNodes(await fixture.RunningAsync(), TimeProvider.System);
        Assert.Equal("0", await nodes.TextAsync((await fixture.RunningAsync()).Nodes[0], Login.Operator, "DBSIZE"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_checks_leave_no_denial_under_an_applications_name()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        foreach (var node in deployment.Nodes)
            await nodes.TextAsync(node, Login.Operator, "ACL", "LOG", "RESET");

        await fixture.CheckAsync();

        foreach (var node in deployment.Nodes)
        {
            var entries = (await nodes.TableAsync(node, Login.Operator, "ACL", "LOG", "128")).Select(entry => string.Join(' ', entry));
            Assert.All(entries, entry => Assert.True(entry.Contains(" username operator ", StringComparison.Ordinal), entry));
        }
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData("default")]
    [InlineData("shop")]
    public async Task No_library_is_denied_a_command_that_it_sends_when_it_connects(string user)
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        var lines = await File.ReadAllLinesAsync(Path.Combine(AppContext.BaseDirectory, "Real", "Clients", "handshakes.txt"));
        var denied = new List<string>();
        foreach (var line in lines.Where(each => !each.StartsWith('#')))
        {
            var words = line.Split(' ');
            var node = deployment.Nodes.First(each => WireName.Of(each.Kind) == words[0]);
            try
            {
                if (!await AclDryRun.AllowsAsync(nodes, node, user, words[1..]))
                    denied.Add(line);
            }
            catch (RedisNodeException e) when (words[1] == "CLIENT" && e.Reason.EndsWith("not found", StringComparison.Ordinal))
            {
                // The libraries ignore it if a server lacks SETINFO or MAINT_NOTIFICATIONS.
            }
        }

        Assert.Empty(denied);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_outputs_check_writes_as_each_user_and_fails_if_the_primary_Service_leads_to_a_replica()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        Task<Finding> CheckWithServiceAtAsync(RunningNode node)
        {
            var shape = deployment.Shape with { HasPrimaryService = true };
            var served = deployment with { Shape = shape, PrimaryService = node.Address };
            return new OutputsCheck().RunOnceAsync(new(served, nodes) { ConnectAsync = () => throw new NotSupportedException() });
        }

        MessageAssert.Contains("9 users ... 6 wrote", (await CheckWithServiceAtAsync(deployment.Nodes[0])).Detail);
        MessageAssert.Contains("shop ... READONLY ... [write-failed]", (await CheckWithServiceAtAsync(deployment.Nodes[1])).Detail);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_users_check_does_not_delete_a_key_that_an_ACL_names_exactly()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        await nodes.TextAsync(deployment.Nodes[0], Login.Operator, "SET", "stock", "7");
        await fixture.CheckAsync();
        Assert.Equal("7", await nodes.TextAsync(deployment.Nodes[0], Login.Operator, "GETDEL", "stock"));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task The_health_check_of_a_restricted_user_writes_only_under_the_prefix_that_it_is_given()
    {
        var connection = $"{(await fixture.RunningAsync()).ConnectionString},user=shop,password=secret-of-shop,configChannel=,tiebreaker=";
        using var clients = new HostedClients(("own", connection, "shop:"), ("none", connection, null), ("foreign", connection, "audit:"));

        await clients.WaitForAsync("own", HealthStatus.Healthy, "accepts writes");
        await clients.WaitForAsync("none", HealthStatus.Degraded, "HealthCheckKeyPrefix");
        await clients.WaitForAsync("foreign", HealthStatus.Unhealthy, "NOPERM");
        Assert.NotSame(clients["own"], clients["none"]);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("node-0: ... DEL ... [dry-run-allowed]", "shop", "allkeys")]
    [InlineData("node-0: ... EXISTS ... [login-allowed]", "shop", "allkeys")]
    [InlineData("node-0: ... DEL shop: ... [login-denied]", "shop", "-del")]
    [InlineData("node-0: ... CONFIG SET ... [login-allowed]", "shop", "+config")]
    [InlineData("node-0: ... REPLICAOF ... [login-allowed]", "shop", "+replicaof")]
    [InlineData("node-0: ... DEL audit: ... [login-allowed]", "reader", "+del")]
    [InlineData("node-0: ... DEL price: ... [login-allowed]", "moved", "%W~price:*")]
    [InlineData("node-0: ... GET log: ... [login-allowed]", "moved", "%R~log:*")]
    [InlineData("node-0: ... SUBSCRIBE room: ... [login-denied]", "chat", "resetchannels")]
    [InlineData("node-0: ... SUBSCRIBE ... [login-allowed]", "chat", "allchannels")]
    [InlineData("node-0: ... DEL ... [login-allowed]", "chat", "allkeys")]
    [InlineData("node-0: ... -WRONGPASS ... [login-failed]", "shop", "off")]
    [InlineData("node-0: ... [unplanned-user]", "stranger", "on")]
    [InlineData("sentinel-1: ... SENTINEL SET ... [login-allowed]", "shop", "+@all")]
    [InlineData("sentinel-1: ... SENTINEL GET-MASTER-ADDR-BY-NAME ... [login-denied]", "shop", "-@all")]
    public async Task Permissions_that_differ_from_the_plan_are_reported(string problem, string user, string rule)
    {
        var deployment = await fixture.RunningAsync();
        var node = deployment.Nodes.Single(n => n.Name == $"verify-sentinel-{problem.Split(':')[0]}");
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        await nodes.TextAsync(node, Login.Operator, "ACL", "SETUSER", user, rule);
        try
        {
            var context = new VerificationContext(deployment, nodes) { ConnectAsync = async () => await ApplicationClient.ConnectAsync(deployment) };
            var finding = await new UsersCheck().RunOnceAsync(context);
            MessageAssert.Contains($"verify-sentinel-{problem} ... {user}", string.Join('\n', finding.Problems));
        }
        finally
        {
            await nodes.TextAsync(node, Login.Operator, ["ACL", .. Planned(node.Kind, user)]);
        }
    }

    private static string[] Planned(NodeKind kind, string user) =>
        AclUsers.ApplicationsRules(kind, s_auth).Split('\n').FirstOrDefault(l => l.StartsWith($"{user} ", StringComparison.Ordinal)) is { } line
            ? ["SETUSER", user, "reset", "on", $">secret-of-{user}", .. line.Split(' ')[1..]]
            : ["DELUSER", user];

    public sealed class Fixture() : RealFixture(new SentinelTopology { Replicas = 1 }, new() { Auth = s_auth }, 21700);
}
