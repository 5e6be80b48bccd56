using System.Net;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>The errors for a source that announces addresses that this machine cannot use.</summary>
[Collection("deployments")]
[Runs(Needs.Linux)]
public sealed class UnreachableSourceTests(TestDeployments deployments)
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_primary_that_a_sentinel_names_is_blamed_and_not_the_sentinel()
    {
        var sentinel = await deployments.SentinelAsync();
        var source = new ImportSource { Address = sentinel.Sentinels.First().Address, PrimaryName = sentinel.SentinelMaster };

        var unreachable = await Assert.ThrowsAsync<BackupException>(
            () => UnreachableSource.RequirePrimaryAsync(source.Address, new("127.0.0.1", 22599), TimeProvider.System));
        MessageAssert.Contains($"127.0.0.1:22599: ... {source.Address} ... --in-cluster ... [source-unreachable]", unreachable.Message);

        var import = new ImportRun(await deployments.StandaloneAsync(), TimeProvider.System);
        var refused = await Assert.ThrowsAsync<BackupException>(
            () => import.CompareAsync(source with { SentinelPassword = sentinel.Password, Password = "wrong" }, CancellationToken.None));
        Assert.Contains(sentinel.DataNodes, node => refused.Message.StartsWith($"{node.Address}: ", StringComparison.Ordinal));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_replica_is_refused_with_the_address_of_its_primary()
    {
        var sentinel = await deployments.SentinelAsync();
        await using var data = await Data.OfAsync(sentinel);
        var replica = sentinel.DataNodes.Single(node => node.Port != data.PrimaryPort);
        var source = TestDeployments.AsSource(sentinel, "operator") with { Address = replica.Address };
        var import = new ImportRun(await deployments.StandaloneAsync(), TimeProvider.System);

        var refused = await Assert.ThrowsAsync<BackupException>(() => import.CompareAsync(source, CancellationToken.None));

        MessageAssert.Contains($"127.0.0.1:{data.PrimaryPort} ... [source-is-replica]", refused.Message);
    }

    [Fact]
    public void The_nodes_of_a_cluster_are_named_as_it_announces_them()
    {
        EndPoint[] nodes = [new DnsEndPoint("redis-0.redis-headless", 6379), new IPEndPoint(IPAddress.Loopback, 6380)];

        var message = UnreachableSource.OfClusterNodes(new NodeAddress("localhost", 16379), nodes).Message;

        MessageAssert.Contains("redis-0.redis-headless:6379, 127.0.0.1:6380: can't be reached ... localhost:16379 ... --in-cluster", message);
    }
}
