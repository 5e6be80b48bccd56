namespace RedisInfra.Kubernetes.Tests;

/// <summary>Changes after which new pods can't talk to old ones: TLS, authentication and the port.</summary>
public sealed class TransportChangeTests
{
    private const string Waiting = "[transport-change]";

    [ClusterTheory]
    [InlineData("tls: { enabled: true }")]
    [ThoroughData("auth: { enabled: false }")]
    [ThoroughData("networking: { port: 6380 }")]
    public async Task The_rollout_stops_and_the_old_pods_serve_until_all_pods_are_deleted(string settings)
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Sentinel);
        await new Client(cluster).WriteAsync(1, 20);

        // The StatefulSet controller goes no further than a pod that isn't ready either.
        await Assert.ThrowsAsync<OperationCanceledException>(() => cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, settings), async pod =>
        {
            await Poll.UntilAsync(60, pod.LogAsync, IsWaiting);
            throw new OperationCanceledException();
        }));
        foreach (var pod in cluster.Pods)
            Assert.Equal((pod.Name, true), (pod.Name, IsWaiting(await pod.LogAsync()) || await pod.IsReadyAsync()));

        await Task.WhenAll(cluster.Manifests.Of("StatefulSet").Select(set => cluster.DeleteAsync(Manifests.NameOf(set))));
        await cluster.Observer!.LoseAsync(); // it has the previous settings
        await cluster.ApplyAsync(Stacks.Of(Stacks.Sentinel, settings));
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        Assert.Contains("20", (await cluster["data-node-0"].OperatorAsync("DBSIZE")).Split('\n'));
    }

    private static bool IsWaiting(string log) => log.Contains(Waiting, StringComparison.Ordinal);
}
