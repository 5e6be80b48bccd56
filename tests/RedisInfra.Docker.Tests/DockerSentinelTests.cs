using RedisInfra.Components.Tests;

namespace RedisInfra.Docker.Tests;

/// <summary>Changes and damage to a deployment with sentinels.</summary>
public sealed class DockerSentinelTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public Task Passwords_and_certificates_rotate_without_restarting_data_nodes() => WithTls(async cache =>
    {
        var running = cache.StartedAt(cache.DataNodes);
        foreach (var options in new string[][] { [], ["--certificates"], [] })
            await cache.Succeeds(["rotate", .. options]);
        Assert.Equal(running, cache.StartedAt(cache.DataNodes));
        cache.AssertHasAllKeys();
    });

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task One_update_recovers_from_an_expired_certificate()
    {
        const string Tls = "tls: { enabled: true, issuer: files, files: { certificate: tls.crt, key: tls.key, authority: tls-ca.crt } }";
        await using var cache = new CacheStack(CacheStack.Sentinel) { Settings = Tls };
        using var authority = new TestAuthority(cache.Project.Root);
        var network = cache.Reservation.Subnet(0);
        var addresses = Enumerable.Range(1, 254).Select(host => $"{network[..network.LastIndexOf('.')]}.{host}");
        string[] hosts = ["localhost", "127.0.0.1", .. cache.DataNodes, "cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2", .. addresses];
        authority.Issue("tls", days: 100, hosts);
        await cache.Up();
        cache.Ask("cache-node-0", "SET key kept");
        var running = cache.StartedAt(cache.DataNodes);
        var expired = authority.Issue("ended", days: -1, hosts);
        foreach (var node in cache.DataNodes)
        {
            cache.Exec(node, "sh", "-c", "echo \"$1\" >/tmp/crt && echo \"$2\" >/tmp/key", "sh", await File.ReadAllTextAsync(expired.Certificate), await File.ReadAllTextAsync(expired.Key));
            Assert.Equal("OK", cache.Ask(node, "CONFIG SET tls-cert-file /tmp/crt tls-key-file /tmp/key"));
        }

        authority.Issue("tls", days: 200, hosts);
        await cache.Up();
        Assert.Equal(running, cache.StartedAt(cache.DataNodes));
        Assert.All(cache.DataNodes, node => Assert.Equal("kept", cache.Ask(node, "GET key")));
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    [Trait("Pass", "EveryServer")]
    public Task Sentinels_that_lost_their_state_during_a_failover_agree_on_a_primary() => WithTls(async cache =>
    {
        await cache.StartFailoverAsync();
        foreach (var sentinel in new[] { "cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2" })
            cache.Damage(sentinel, "rm -rf /data/*");
        await cache.Up();
        cache.AssertHasAllKeys();
    });

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task Changing_the_port_and_subnet_keeps_the_data_without_persistence()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Sentinel, "persistence: { mode: none }");
        await cache.StartFailoverAsync();
        cache.Settings += ", networking: { port: 6400 }";
        await cache.Up();
        cache.AssertHasAllKeys(6400);
        cache.Subnet = cache.Reservation.Range;
        await cache.Up();
        cache.AssertHasAllKeys(6400);
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task Removing_sentinels_and_toggling_auth_and_TLS_keep_the_data_after_a_failover()
    {
        await using var cache = await CacheStack.DeployAsync("{ kind: sentinel, replicas: 1, sentinels: 5 }");
        await cache.StartFailoverAsync();
        cache.Topology = CacheStack.Sentinel;
        foreach (var settings in new[] { "auth: { enabled: false }", "tls: { enabled: true }", "tls: { enabled: false }" })
        {
            cache.Settings = settings;
            await cache.Up();
            cache.AssertHasAllKeys();
        }
    }

    private Task WithTls(Func<CacheStack, Task> test) =>
        shared.UseAsync(CacheStack.Sentinel, () => CacheStack.DeployAsync(CacheStack.Sentinel, "tls: { enabled: true }"), test, keep: true);
}
