using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>Loading into a deployment whose primary has a follower, such as a migration tool.</summary>
[Collection("deployments")]
public sealed class TargetFollowerTests(TestDeployments deployments)
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_load_sends_its_batches_and_changes_no_limit_of_the_follower()
    {
        const string Limit = "proto-max-bulk-len";
        var deployment = await deployments.SentinelAsync();
        await using var data = await Data.OfAsync(deployment);
        var client = data.Database.Multiplexer;
        async Task<string> LimitOf(RunningNode node) => (await client.GetServer(node.Host, node.Port).ConfigGetAsync(Limit))[0].Value;

        // A replica that the plan lacks is a follower.
        var follower = deployment.DataNodes.Single(node => node.Port != data.PrimaryPort);
        var planned = deployment with { Nodes = deployment.Nodes.Remove(follower) };
        var before = await LimitOf(follower);
        await using var writer = await KeyWriter.ConnectAsync(planned, TimeProvider.System);
        using var sender = new BulkSender(planned, client, TimeProvider.System);

        await writer.AllowValueAsync(MemorySize.Mebibytes(600).Bytes);

        Assert.Equal(before, await LimitOf(follower));
        Assert.NotEqual(before, await LimitOf(planned.DataNodes.Single()), StringComparer.Ordinal);
        Assert.True(await sender.TrySendAsync([new(0, "INCR", [.. "loaded"u8])], CancellationToken.None));
        Assert.True(await data.Database.KeyDeleteAsync("loaded"));
    }
}
