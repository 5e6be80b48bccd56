namespace RedisInfra.Kubernetes.Tests;

/// <summary>A module of the image, under data: here nothing is tried before a pod goes.</summary>
public sealed class ModuleTests
{
    private const string Without = "memory: { limit: 128Mi }";
    private const string With = $"{Without}, modules: [/notes.so]";

    [ClusterTheory]
    [ThoroughData(Stacks.Standalone, "aof")]
    [ThoroughData(Stacks.Sentinel, "rdb")]
    [ThoroughData(Stacks.Sentinel, "none")]
    public async Task Where_it_goes_before_its_keys_the_rollout_stops_at_the_first_pod_and_the_way_back_has_them_all(string topology, string persistence)
    {
        using var image = await NotesImage.BuildAsync();
        string StackOf(string settings) => Stacks.Of(topology, $"{settings}, persistence: {{ mode: {persistence} }}").Replace(TestImage.Name, image.Name, StringComparison.Ordinal);
        await using var cluster = await Cluster.CreateAsync();
        await cluster.ApplyAsync(StackOf(With));
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        var client = new Client(cluster);
        await client.WriteAsync(1, 20);
        Assert.Equal("OK", await client.AskAsync(await client.PrimaryAsync(), "NOTE.SET", "note", "text"));

        var missed = persistence == "aof" ? "Unknown command 'NOTE.SET'" : "no matching module type";
        await Assert.ThrowsAsync<OperationCanceledException>(() => cluster.ApplyAsync(StackOf(Without), async pod =>
        {
            await Poll.UntilAsync(60, pod.LogAsync, log => log.Contains(missed, StringComparison.Ordinal));
            Assert.False(await pod.IsReadyAsync());
            throw new OperationCanceledException();
        }));

        await cluster.ApplyAsync(StackOf(With));
        await cluster.RunJobsAsync();
        await cluster.UntilFormedAsync();
        await client.HasAllAsync();
        foreach (var pod in cluster.PodsOf("data-node"))
            Assert.Equal("21", await pod.OperatorAsync("DBSIZE"));
    }
}
