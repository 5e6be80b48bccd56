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
    public Task Sentinels_that_lost_their_state_during_a_failover_agree_on_a_primary() => WithTls(async cache =>
    {
        await cache.StartFailoverAsync();
        foreach (var sentinel in new[] { "cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2" })
            cache.Damage(sentinel, "rm -rf /data/*");
        await cache.Up();
        cache.AssertHasAllKeys();
    });

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task Changing_the_port_TLS_and_subnet_keeps_the_data_without_persistence()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Sentinel, "persistence: { mode: none }");
        await cache.StartFailoverAsync();
        cache.Settings += ", networking: { port: 6400 }, tls: { enabled: true }";
        await cache.Up();
        cache.AssertHasAllKeys(6400);
        cache.Subnet = cache.Reservation.Range;
        await cache.Up();
        cache.AssertHasAllKeys(6400);
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task The_nodes_switch_to_tls_without_a_restart_of_the_data_nodes()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Sentinel, "persistence: { mode: none }");

        Task DeployAsync(string mode)
        {
            cache.Settings = $"persistence: {{ mode: none }}, tls: {{ enabled: true, mode: {mode}, port: 6479 }}";
            return cache.Up();
        }

        await DeployAsync("allow");
        cache.AssertHasAllKeys();
        var running = cache.StartedAt(cache.DataNodes);
        await DeployAsync("prefer");
        Assert.Equal(running, cache.StartedAt(cache.DataNodes));
        await DeployAsync("require");
        cache.AssertHasAllKeys(6479);
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task A_new_CA_with_client_certificates_restarts_no_data_node()
    {
        await using var cache = await CacheStack.DeployAsync(CacheStack.Sentinel);
        cache.Settings = "tls: { enabled: true, issuer: files, clientCertificates: required, files: { certificate: tls.crt, key: tls.key, authority: tls-ca.crt } }";
        var addresses = Enumerable.Range(1, 254).Select(host => cache.Reservation.Subnet(0).Replace("0/24", $"{host}", StringComparison.Ordinal));
        string[] names = [.. cache.DataNodes, "cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2"];

        async Task DeployNewCaAsync()
        {
            using var authority = new TestAuthority(cache.Project.Root);
            authority.Issue("tls", days: 100, ["localhost", "127.0.0.1", .. addresses, .. names, .. names.Select(cache.Container)]);
            await cache.Succeeds("up", "--skip-drills", "--yes");
        }

        await DeployNewCaAsync();
        var running = cache.StartedAt(cache.DataNodes);
        await DeployNewCaAsync();
        Assert.Equal(running, cache.StartedAt(cache.DataNodes));
        cache.AssertHasAllKeys();
    }

    private Task WithTls(Func<CacheStack, Task> test) =>
        shared.UseAsync(CacheStack.Sentinel, () => CacheStack.DeployAsync(CacheStack.Sentinel, "tls: { enabled: true }"), test, keep: true);
}
