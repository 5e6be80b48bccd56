using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Counts the keys of the deployment that is being loaded, whether it has nodes or is a managed service.</summary>
internal sealed class TargetCensus(RunningDeployment deployment, TimeProvider time)
{
    private readonly Verifier _verifier = new(time);

    /// <summary>Returns whether a shard's primary is another process than before, as after a failover or a restart.</summary>
    public static bool HasNewPrimary(KeyCensus before, KeyCensus now) =>
        PrimariesOf(before, now).Any(primary => primary.Now.Process != primary.Before.Process);

    /// <summary>Returns how much a counter has grown. The counters of a new primary cannot be compared, and are left out.</summary>
    public static long GrowthOf(KeyCensus before, KeyCensus now, Func<KeyCount, long> counter) => PrimariesOf(before, now)
        .Where(primary => primary.Now.Process == primary.Before.Process)
        .Sum(primary => Math.Max(0, counter(primary.Now) - counter(primary.Before)));

    /// <inheritdoc cref="Verifier.StayConnected"/>
    public IDisposable StayConnected() => _verifier.StayConnected(deployment);

    /// <param name="settles">Whether to wait until each shard has a primary.</param>
    public async Task<KeyCensus> TakeAsync(bool settles, CancellationToken stop) => deployment.Service is null
        ? (await _verifier.CountAsync(deployment, settles, stop))!
        : await _verifier.CountServiceAsync(deployment, stop);

    private static IEnumerable<(KeyCount Before, KeyCount Now)> PrimariesOf(KeyCensus before, KeyCensus now) => now.Shards
        .Where(shard => shard.Value.IsPrimary && before.Shards.ContainsKey(shard.Key))
        .Select(shard => (before.Shards[shard.Key], shard.Value));
}
