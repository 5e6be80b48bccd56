namespace RedisInfra.Docker.Tests;

/// <summary>Joining the network of the applications.</summary>
public sealed class DockerExistingNetworkTests
{
    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task An_application_reaches_the_node_by_its_old_host_name()
    {
        const string NoAuth = "auth: { enabled: false }";
        var network = $"shop_{Guid.NewGuid():N}";
        try
        {
            await using var cache = await CacheStack.DeployAsync(CacheStack.Standalone, NoAuth);
            cache.Settings = $"{NoAuth}, platform: {{ existingNetwork: {network}, alias: redis }}";
            Assert.Contains("[network-missing]", await cache.RefusedUp(), StringComparison.Ordinal);

            DockerDaemon.Do("network", "create", "--subnet", $"{cache.Reservation.Subnet(1)}", network);
            await cache.Up();

            var keys = DockerDaemon.Do(
                "run", "--rm", "--network", network, "--entrypoint", "sh", cache.Image,
                "-c", "$(command -v redis-cli || command -v valkey-cli) -h redis DBSIZE");
            Assert.Equal("1000", keys.Trim());
        }
        finally
        {
            DockerDaemon.Try("network", "rm", network);
        }
    }
}
