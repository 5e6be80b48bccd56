namespace RedisInfra.Kubernetes.Tests;

/// <summary>The liveness and readiness probes.</summary>
public sealed class ProbeTests
{
    [ClusterFact]
    public async Task A_busy_server_is_alive_but_not_ready()
    {
        await using var cluster = await Stacks.UpAsync(Stacks.Standalone);
        var pod = cluster["data-node-0"];
        await pod.OperatorAsync("CONFIG", "SET", "busy-reply-threshold", "100");
        var busy = pod.OperatorAsync("EVAL", "while true do end", "0");
        await Poll.UntilAsync(30, async () => !await pod.IsReadyAsync(), () => Task.FromResult("the server never became busy"));
        Assert.True(await pod.IsAliveAsync());
        Assert.Equal("OK", await pod.OperatorAsync("SCRIPT", "KILL"));
        await busy;
        await cluster.UntilReadyAsync(pod);
    }
}
