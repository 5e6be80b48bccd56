using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>A real standalone, Sentinel and cluster deployment. Each is started on first use, and shared by all tests.</summary>
public sealed class TestDeployments : IAsyncLifetime
{
    private static readonly RedisSettings s_settings = new()
    {
        // No test fails the cluster over. On a busy machine, a test's script can block a primary for seconds.
        Failover = new FailoverSettings { DownAfter = TimeSpan.FromSeconds(2), NodeTimeout = TimeSpan.FromSeconds(15) },
    };

    private readonly Lazy<Task<RealDeployment>> _standalone = new(() => RealDeployment.StartAsync(new StandaloneTopology(), s_settings, 22400));
    private readonly Lazy<Task<RealDeployment>> _sentinel = new(() => RealDeployment.StartAsync(new SentinelTopology { Replicas = 1 }, s_settings, 22500));
    private readonly Lazy<Task<RealDeployment>> _cluster = new(() => RealDeployment.StartAsync(new ClusterTopology { ReplicasPerShard = 1 }, s_settings, 22600));

    public async Task<RunningDeployment> StandaloneAsync() => (await _standalone.Value).Running;

    public async Task<RunningDeployment> SentinelAsync() => (await _sentinel.Value).Running;

    public async Task<RunningDeployment> ClusterAsync() => (await _cluster.Value).Running;

    /// <summary>Returns the deployment's first node as the source of an import. The user must have the operator's password.</summary>
    internal static ImportSource AsSource(RunningDeployment deployment, string user) =>
        new() { Address = deployment.Nodes[0].Address, User = user, Password = deployment.OperatorPassword };

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (var deployment in new[] { _standalone, _sentinel, _cluster }.Where(d => d is { IsValueCreated: true, Value.IsCompletedSuccessfully: true }))
            await (await deployment.Value).DisposeAsync();
    }
}
