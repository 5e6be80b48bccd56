using RedisInfra.Components.Tests;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary><c>redisinfra init --from</c> writes a valid stack file that matches a real server, and names what it leaves out.</summary>
[Runs(Needs.Redis)]
public sealed class InitFromServerTests : SourceServers
{
    [Fact]
    public async Task A_stock_server_has_no_changed_directive()
    {
        var deployment = await InitAsync(await StartAsync(""));

        Assert.Equal("standalone", deployment.Topology.Kind);
        Assert.Empty(deployment.Settings.Directives.Entries.Remove("maxclients")); // the limit on open files can lower it
        Assert.DoesNotContain("left out", Rig.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("[commands-denied]", Rig.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Settings_and_users_are_carried_over_or_named()
    {
        var port = await StartAsync("""
            maxmemory 6gb
            maxmemory-policy allkeys-lfu
            appendonly yes
            save ""
            notify-keyspace-events Ex
            hash-max-ziplist-entries 64
            repl-timeout 5
            replica-read-only no
            client-output-buffer-limit pubsub 64mb 16mb 90
            user shop on >secret ~shop:* %R~price:* &news +@pubsub +@read +set +config|get
            user Legacy_App on >secret ~* +@all
            user admin on >secret +@all
            user idle on >secret ~* +config|get
            """);
        await AskAsync(port, "KEYS", "*");
        await AskAsync(port, "SLOWLOG", "GET");

        var settings = (await InitAsync(port, "kubernetes")).Settings;

        Assert.InRange(MemoryBudget.For(settings, new SentinelTopology().Shape(settings)).MaxMemory.Bytes, 6L << 30, 7L << 30);
        Assert.Equal(("allkeys-lfu", PersistenceMode.Aof), (WireName.Of(settings.Memory.Policy), settings.Persistence.Mode));
        Assert.Equal(
            ["client-output-buffer-limit", "hash-max-listpack-entries", "notify-keyspace-events"], settings.Directives.Entries.Remove("maxclients").Keys);
        Assert.Equal(["Legacy_App", "shop"], settings.Auth.Users.Keys);
        var shop = new AclRules(settings.Auth.Users["shop"], []);
        Assert.Equal(["shop:*"], shop.WritableKeyPatterns.ToArray());
        Assert.Equal((true, true, false), (shop.Allows("set"), shop.Allows("scan"), shop.Allows("del")));
        Assert.True(shop.Allows("pubsub|numsub"));
        string[] leftOut = ["repl-timeout", "replica-read-only no", "+config|get", "Legacy_App: loses ... function", "auth.users.admin", "auth.users.idle"];
        Assert.All(leftOut, name => MessageAssert.Contains($"{name} ... [not-carried-over]", Rig.Error));
        MessageAssert.Contains("[+keys] ... [commands-denied]", Rig.Error);
        MessageAssert.Contains("slowlog|get ... operator ... [commands-denied]", Rig.Error);
    }

    [Fact]
    public async Task A_lone_server_with_persistence_gets_a_replica_on_a_managed_service()
    {
        var port = await StartAsync("appendonly yes\nsave \"\"");

        var deployment = await InitAsync(port, "azure-managed-redis", "dev");

        Assert.Equal("replication", deployment.Topology.Kind);
    }

    [Theory]
    [InlineData("kubernetes", "sentinel")]
    [InlineData("azure-managed-redis", "replication")]
    public async Task A_service_that_denies_CONFIG_gives_a_production_stack(string platform, string topology)
    {
        var port = await StartAsync("""
            maxmemory 1gb
            maxmemory-policy volatile-lru
            rename-command CONFIG ""
            rename-command ACL ""
            """);

        var deployment = await InitAsync(port, platform, "prod");

        Assert.Equal((topology, "volatile-lru"), (deployment.Topology.Kind, WireName.Of(deployment.Settings.Memory.Policy)));
        MessageAssert.Contains("CONFIG ... [not-carried-over]", Rig.Error);
        MessageAssert.Contains("ACL LIST ... [not-carried-over]", Rig.Error);
    }

    [Fact]
    public async Task A_sentinel_leads_to_its_primary()
    {
        var primary = await StartAsync("timeout 300");
        var sentinel = await LaunchAsync($"sentinel monitor shop 127.0.0.1 {primary} 1\nsentinel auth-pass shop {Password}", "--sentinel");

        var deployment = await InitAsync(sentinel);

        Assert.Equal("shop", Assert.IsType<SentinelTopology>(deployment.Topology).Master);
        Assert.Equal("300", deployment.Settings.Directives["timeout"].Text);
        Assert.True(deployment.Settings.Auth.AnonymousDiscovery);
        MessageAssert.Contains("down-after-milliseconds 30000 ... failover.downAfter", Rig.Error);
    }

    [Fact]
    public async Task A_wrong_password_writes_nothing()
    {
        Rig["password"] = "hunter2";
        Assert.Equal(1, await Rig.RunAsync("init", "--from", $"redis://127.0.0.1:{await StartAsync("")}", "--password-file", "password"));

        MessageAssert.Contains("WRONGPASS ... [source-unreadable]", Rig.Error);
        Assert.False(File.Exists(Rig.PathOf("Pulumi.local.yaml")));
    }

    [Fact]
    public async Task The_limits_that_a_deployment_adds_are_named_and_its_size_covers_the_peak()
    {
        var port = await StartAsync("");
        await AskAsync(port, "SETRANGE", "backlog", "90000000", "x");
        await AskAsync(port, "DEL", "backlog");

        var node = (await InitAsync(port)).Plan.DataNodes.Single();

        Assert.InRange(long.Parse(node.Directives.Single(directive => directive.Name == "maxmemory").Value, provider: null), 90_000_000, 400_000_000);
        string[] unlimited = ["`maxmemory 0`", "`maxmemory-clients 0`", "`client-output-buffer-limit normal 0 0 0`"];
        Assert.All(unlimited, directive => MessageAssert.Contains($"{directive} ... [not-carried-over]", Rig.Error));
    }

    [Fact]
    public async Task Only_the_CONFIG_GET_of_the_sources_clients_is_reported()
    {
        var port = await StartAsync("");
        await InitAsync(port, stack: "first");

        await InitAsync(port, stack: "second");
        Assert.DoesNotContain("[commands-denied]", Rig.Error, StringComparison.Ordinal);

        await AskAsync(port, "CONFIG", "GET", "notify-keyspace-events");
        await InitAsync(port, stack: "third");
        MessageAssert.Contains("config|get ... [commands-denied]", Rig.Error);
    }

    [Fact]
    public async Task A_mistake_with_TLS_is_named_and_pasted_sources_work()
    {
        using var authority = new TestAuthority(Rig.PathOf(""));
        using var other = new TestAuthority(Rig.PathOf(""));
        authority.Issue("old", days: 1, "127.0.0.1");
        other.Issue("other", days: 1, "127.0.0.1");
        var tls = FindFreePort();
        var plain = await StartAsync(
            $"tls-port {tls}\ntls-cert-file old.crt\ntls-key-file old.key\ntls-ca-cert-file old-ca.crt\nunixsocket old.sock");
        (string Arguments, string Remedy)[] mistakes =
        [
            ($"rediss://127.0.0.1:{plain}", "without TLS ... redis://"),
            ($"redis://127.0.0.1:{tls}", "rediss://"),
            ($"rediss://127.0.0.1:{tls}", "does not trust ... --authority"),
            ($"rediss://127.0.0.1:{tls} --authority other-ca.crt", "not from ... --authority"),
            ($"rediss://localhost:{tls} --authority old-ca.crt", "not for localhost"),
            ($"rediss://127.0.0.1:{tls} --authority old-ca.crt", "--certificate"),
        ];
        string[] pasted =
        [
            $"redis://:{plain}",
            "redis-cli -s old.sock",
            $"redis-cli -p {tls} --tls --cacert old-ca.crt --cert old.crt --key old.key",
        ];

        foreach (var (arguments, remedy) in mistakes)
        {
            Assert.Equal(1, await Rig.RunAsync(["init", "--from", .. arguments.Split(' ')]));
            MessageAssert.Contains($"{remedy} ... [source-unreadable]", Rig.Error);
        }

        Assert.Equal(2, await Rig.RunAsync("init", "--from", $"redis-cli -s old.sock -a {Password}"));
        MessageAssert.Contains("--password-file ... [secret-in-arguments]", Rig.Error);

        Rig["password"] = Password;
        foreach (var (index, source) in pasted.Index())
            Assert.True(await Rig.RunAsync("init", "--stack", $"pasted{index}", "--from", source, "--password-file", "password") == 0, Rig.Error);
    }
}
