using System.Collections.Concurrent;
using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Samples each data node once a second. Each node has its own loop, so that a silent node delays no other.</summary>
internal sealed class NodeWatch : IAsyncDisposable
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_longestUse = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, NodeSample> _samples = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _closing = new();
    private readonly TimeProvider _time;
    private readonly Task _running;

    public NodeWatch(RunningDeployment deployment, TimeProvider time)
    {
        (Deployment, Nodes, _time) = (deployment, new(deployment, time), time);
        _running = Task.WhenAll(deployment.DataNodes.Select(node => Task.Run(() => WatchAsync(node))));
    }

    public RunningDeployment Deployment { get; }

    public RedisNodes Nodes { get; }

    /// <summary>Why a node last failed to answer; null if none has failed.</summary>
    public string? LastFailure { get; private set; }

    /// <summary>The latest sample of each node that answers.</summary>
    public ImmutableArray<NodeSample> Samples =>
        [.. _samples.Values.Where(sample => _time.GetElapsedTime(sample.ReadAt) < s_longestUse).OrderBy(sample => sample.Node.Name, StringComparer.Ordinal)];

    /// <summary>Samples a node now, which also renews <see cref="Samples"/>.</summary>
    /// <exception cref="RedisNodeException">The node does not answer.</exception>
    public async Task<NodeSample> SampleAsync(RunningNode node)
    {
        var info = InfoReply.Parse(await Nodes.TextAsync(node, Login.Operator, "INFO", "server", "replication", "keyspace", "persistence", "memory"));
        if (info.Number("loading") is 1)
            throw new RedisNodeException(node.Name, "it is loading its data", refused: true);
        var sample = new NodeSample(node, info, _time.GetTimestamp());
        var ownsSlots = Deployment.Shape.Slots > 0 && sample.Replication.IsPrimary;
        if (ownsSlots)
            sample = sample with { Self = (await Nodes.ClusterNodesAsync(node)).First(line => line.IsMyself) };
        // A chain that begins with this sample would end if it met an older one.
        _samples.AddOrUpdate(node.Name, sample, (_, known) => known.ReadAt > sample.ReadAt ? known : sample);
        return sample;
    }

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Nodes.Dispose();
        _closing.Dispose();
    }

    private async Task WatchAsync(RunningNode node)
    {
        using var timer = new PeriodicTimer(s_interval, _time);
        do
        {
            try
            {
                await SampleAsync(node).WaitAsync(_closing.Token);
            }
            catch (RedisNodeException e)
            {
                _samples.TryRemove(node.Name, out _);
                LastFailure = e.Message;
            }
        }
        while (await timer.WaitForNextTickAsync(_closing.Token));
    }
}
