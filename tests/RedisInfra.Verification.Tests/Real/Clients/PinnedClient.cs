using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>A raw client that never leaves its node. It waits for each reply without a timeout, and reconnects if the node closes its connection.</summary>
internal sealed class PinnedClient : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(50);

    private readonly RedisNodes _nodes;
    private readonly ConcurrentQueue<string> _acknowledged = new();
    private readonly BackgroundTasks _running;

    private PinnedClient(RunningDeployment deployment, RunningNode node, string name)
    {
        _nodes = new(deployment, TimeProvider.System);
        _running = new([stop => RunAsync(() => OpenAsync(_nodes, deployment, node, name), stop)]);
    }

    /// <summary>The keys whose write was acknowledged.</summary>
    public IEnumerable<string> Acknowledged => _acknowledged;

    public static async Task<PinnedClient> StartAsync(RunningDeployment deployment, RunningNode node, string name)
    {
        var client = new PinnedClient(deployment, node, name);
        await Eventually.TrueAsync(() => client.Acknowledged.Any());
        return client;
    }

    /// <summary>Opens a named connection as the user <c>app</c>.</summary>
    public static async Task<IRawConnection> OpenAsync(RedisNodes nodes, RunningDeployment deployment, RunningNode node, string name)
    {
        var connection = await nodes.LogInAsync(node, "app", deployment.Users!["app"].Password!);
        await connection.AskAsync("CLIENT", "SETNAME", name);
        return connection;
    }

    public async ValueTask DisposeAsync()
    {
        await _running.DisposeAsync();
        _nodes.Dispose();
    }

    private async Task RunAsync(Func<Task<IRawConnection>> open, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(s_pause, TimeProvider.System, stop);
                using var connection = await open().WaitAsync(stop);
                await WriteAsync(connection, stop);
            }
            catch (Exception e) when (e is RedisNodeException or IOException or OperationCanceledException)
            {
                // Connect to the same node again.
            }
        }
    }

    private async Task WriteAsync(IRawConnection connection, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            var key = $"app:{Guid.NewGuid()}";
            if (await connection.AskAsync("SET", key, "1").WaitAsync(stop) is "+OK")
                _acknowledged.Enqueue(key);
            await Task.Delay(s_pause, TimeProvider.System, stop);
        }
    }
}
