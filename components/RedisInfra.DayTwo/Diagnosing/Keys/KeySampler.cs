using System.Globalization;
using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Estimates what a running deployment's keys take, within a few seconds and without slowing its clients.</summary>
internal static class KeySampler
{
    private const double ManyExpiredPercent = 50;

    // Ends the wait for a node that has stopped answering. A node that answers is done earlier.
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(7);

    /// <param name="readings">The nodes' replies to <c>INFO</c>.</param>
    /// <param name="suspects">The names of keys to measure besides the sample.</param>
    public static async Task<KeyProfile> ReadAsync(
        RunningDeployment deployment,
        RedisNodes nodes,
        IReadOnlyList<NodeReading> readings,
        IReadOnlyList<string> suspects,
        TimeProvider time,
        CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(s_timeout, time);
        using var stopOrTimeout = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        var shards = deployment.DataNodes.GroupBy(node => node.Shard ?? 0, ReadingOf).Select(shard => shard.ToList());
        var results = await Task.WhenAll(shards.Select(shard => SampleShardAsync(nodes, shard, suspects, time, stopOrTimeout.Token)));
        stop.ThrowIfCancellationRequested();

        var profile = new KeyProfileBuilder();
        foreach (var sampler in results.Select(result => result.Sampler).OfType<NodeSampler>())
        {
            foreach (var sample in sampler.Samples)
            {
                foreach (var (key, weight) in sample.Weigh())
                    profile.Add(key, sampler.Node, sample.Database, weight);
            }
        }

        var unnamed = results.SelectMany(result => result.Sampler?.Unnamed ?? []);
        var queues = results.SelectMany(result => result.Sampler?.Queues ?? []).OrderByDescending(queue => queue.Length);
        return profile.Build(results.SelectMany(result => result.Limits)) with { Unnamed = [.. unnamed], Queues = [.. queues] };

        NodeReading ReadingOf(RunningNode node) =>
            readings.FirstOrDefault(reading => reading.Node.Name == node.Name) ?? new(node, Info: null, Failure: null);
    }

    /// <summary>Returns the nodes that have a shard's keys, in the order in which they are tried.</summary>
    public static IEnumerable<NodeReading> Candidates(IEnumerable<NodeReading> shard) => shard
        .Where(reading => reading is { Replication: not null, IsLoading: false })
        .OrderByDescending(reading => reading.Replication!.LinkUp)
        .ThenBy(reading => reading.IsReplica)
        .ThenBy(reading => reading.Info!.Number("instantaneous_ops_per_sec"));

    private static async Task<(NodeSampler? Sampler, IEnumerable<string> Limits)> SampleShardAsync(
        RedisNodes nodes, List<NodeReading> shard, IReadOnlyList<string> suspects, TimeProvider time, CancellationToken stop)
    {
        var failure = "no node of their shard is ready";
        foreach (var reading in Candidates(shard).TakeWhile(_ => !stop.IsCancellationRequested))
        {
            var sampler = new NodeSampler(reading, shard.Exists(IsExpiringMany), time);
            try
            {
                if (sampler.Samples.Count > 0)
                    await RunAsync(nodes, reading.Node, sampler, suspects, stop);
                return (sampler, sampler.Limits);
            }
            catch (Exception e) when (e is IOException or RedisNodeException or OperationCanceledException or ObjectDisposedException)
            {
                var reason = (e as RedisNodeException)?.Reason ?? e.Message;
                failure = stop.IsCancellationRequested
                    ? $"{sampler.Node} did not answer in time"
                    : $"{sampler.Node} failed: {PrintableText.Of(reason)}";
                if (sampler.Samples.Any(sample => sample.Size > 0))
                    return (sampler, [.. sampler.Limits, $"Some keys may be missing, because {failure}."]);
            }
        }

        var names = string.Join(", ", shard.Select(reading => reading.Node.Name));
        return (null, [$"The keys on {names} are left out, because {failure}."]);
    }

    private static async Task RunAsync(
        RedisNodes nodes, RunningNode node, NodeSampler sampler, IReadOnlyList<string> suspects, CancellationToken stop)
    {
        using var connection = new RespConnection(await nodes.OpenStreamAsync(node));
        await sampler.RunAsync(new(connection, stop), nodes.OperatorCredentials, suspects, stop);
    }

    private static bool IsExpiringMany(NodeReading reading) =>
        double.TryParse(reading.Info?["expired_stale_perc"], CultureInfo.InvariantCulture, out var percent) && percent > ManyExpiredPercent;
}
