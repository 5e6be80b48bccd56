using System.Net;
using System.Net.Sockets;

namespace RedisInfra.Docker.Tests;

/// <summary>Changing and destroying a primary with one replica.</summary>
public sealed class DockerReplicationTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public Task Changing_the_persistence_mode_keeps_the_data_of_killed_containers() => OnReplication(async cache =>
    {
        Assert.Equal("OK", cache.Ask("cache-node-0", "SAVE"));
        cache.Kill(cache.DataNodes);
        cache.Settings = "persistence: { mode: both }";
        await cache.Up();
        cache.AssertHasAllKeys();
    });

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public Task A_change_to_a_subnet_that_is_in_use_can_be_reverted() => OnReplication(async cache =>
    {
        var (taken, other) = (cache.Reservation.Subnet(1), $"{cache.Name}-in-the-way");
        DockerDaemon.Do("network", "create", "--label", cache.Label, "--subnet", taken, other);
        cache.Subnet = taken;
        Assert.Equal(1, (await cache.Run("up", "--skip-drills")).ExitCode);
        DockerDaemon.Do("network", "rm", other);

        cache.Subnet = null;
        await cache.Up();
        cache.AssertHasAllKeys();
    });

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public Task Nodes_get_IPv6_addresses_beside_the_others_and_answer_there() => OnReplication(async cache =>
    {
        cache.Ipv6Subnet = $"{cache.Reservation.Ipv6Prefix}:/48";
        await cache.Up();
        cache.AssertHasAllKeys();
        foreach (var node in cache.DataNodes)
        {
            var address = DockerDaemon.Do("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.GlobalIPv6Address}}{{end}}", cache.Container(node)).Trim();
            Assert.StartsWith(cache.Reservation.Ipv6Prefix, address, StringComparison.Ordinal);
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(30));
            using var client = new TcpClient(AddressFamily.InterNetworkV6);
            await client.ConnectAsync(IPAddress.Parse(address), 6379, timeout.Token);
            await client.GetStream().WriteAsync("PING\r\n"u8.ToArray(), timeout.Token);
            using var reader = new StreamReader(client.GetStream());
            Assert.StartsWith("-NOAUTH", await reader.ReadLineAsync(timeout.Token), StringComparison.Ordinal);
        }
    });

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public Task Data_outlives_destroy_unless_it_is_deleted_too() =>
        OnReplication(cache => cache.AssertDataOutlivesDestroy(() => cache.AssertHasAllKeys()), keep: false);

    private Task OnReplication(Func<CacheStack, Task> test, bool keep = true) =>
        shared.UseAsync(CacheStack.Replication, () => CacheStack.DeployAsync(CacheStack.Replication, "persistence: { mode: rdb }"), test, keep);
}
