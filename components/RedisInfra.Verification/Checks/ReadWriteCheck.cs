using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Writes a key to every shard as an application does, and reads it back from the primary and from each replica. Fails during a restore.</summary>
/// <remarks>
/// A full primary only causes a warning, because it works as planned, and must not fail the updates that it needs.
/// <para>An application can write a key and read it from a replica. Outside a cluster, the first node must be the primary unless there is a primary
/// Service. A full primary causes only a warning.</para>
/// </remarks>
internal sealed class ReadWriteCheck() : Check("read-write")
{
    private static readonly TimeSpan s_expiry = TimeSpan.FromMinutes(1);

    /// <summary>How long the key may take to reach a replica. Replication is asynchronous, and slow on an overloaded host.</summary>
    private static readonly TimeSpan s_replicationTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(20);

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var shards = await Shard.FindAsync(context.Deployment, context.Nodes);
        if (shards.IsEmpty)
            return new Finding(["there is no primary, so nothing can be written [no-primary]"], "");
        if (context.Shape.NeedsFailback && shards[0].Primary is { Role: not NodeRole.Primary } unplannedPrimary)
        {
            var plannedPrimary = shards[0].Replicas.FirstOrDefault(n => n.Role == NodeRole.Primary)?.Name ?? "another node";
            return new Finding([$"{unplannedPrimary.Name} is the primary, but applications write to {plannedPrimary}; run `redisinfra up` to switch back [wrong-primary]"], "");
        }

        try
        {
            using var client = await context.ConnectAsync();
            var outcomes = await Task.WhenAll(shards.Select(shard => CheckShardAsync(context, client, shard)));
            string[] unfinished = await client.GetAsync(UnfinishedLoad.Key) is { } source ? [UnfinishedLoad.Describe(source).Message] : [];
            var replicas = shards.Sum(s => s.Replicas.Length);
            var andReplicas = replicas > 0 ? $" and {Count(replicas, "replica")}" : "";
            var summary = Array.TrueForAll(outcomes, outcome => outcome.WasReadBack)
                ? $"written as an application and read from {Count(shards.Length, "primary node")}{andReplicas}"
                : "not tested on every shard, because a full primary rejected or evicted the test key";
            var warnings = outcomes.Select(outcome => outcome.Warning).OfType<string>().ToList();
            return new Finding([.. outcomes.SelectMany(outcome => outcome.Problems), .. unfinished], summary)
            {
                Warning = warnings.Count == 0 ? null : string.Join("; ", warnings),
            };
        }
        catch (Exception e) when (RedisFailure.Is(e) && e is not RedisNodeException)
        {
            return new Finding([$"an application can't write: {WriteHealth.WithRemedy(RedisFailure.ReasonOf(e))} [write-failed]"], "");
        }
    }

    private static async Task<ShardOutcome> CheckShardAsync(VerificationContext context, IApplicationClient client, Shard shard)
    {
        var value = Guid.NewGuid().ToString("N", CultureInfo.InvariantCulture);
        var key = $"redisinfra:check:{{{SlotTag.For(shard, client)}}}:{value}";
        bool wasFull;
        try
        {
            wasFull = await TestWrite.SetAsync(client, key, value, s_expiry);
        }
        catch (Exception e) when (TestWrite.IsOutOfMemory(e))
        {
            return new([], WriteHealth.DescribeFull(shard.Primary), WasReadBack: false);
        }

        var problems = await ReadBackAsync(context, client, shard, key, value);
        var isGone = problems.Count > 0 && await client.GetAsync(key) is null;
        await client.DeleteAsync(key);
        var warning = wasFull ? WriteHealth.DescribeFull(shard.Primary) : null;
        if (context.Deployment.Service is not null)
            return new(problems, warning, WasReadBack: true);

        var info = InfoReply.Parse(await context.Nodes.TextAsync(shard.Primary, Login.Operator, "INFO", "memory", "errorstats", "keyspace"));
        warning ??= WriteHealth.FindMemoryProblems(shard.Primary, info).FirstOrDefault()?.Message;
        // Its short TTL can make the test key the first that a volatile policy evicts.
        var wasEvicted = isGone && KeyCount.Of(shard.Primary, info).Evicts;
        return new(wasEvicted ? [] : problems, warning, WasReadBack: !wasEvicted);
    }

    private static async Task<List<string>> ReadBackAsync(
        VerificationContext context, IApplicationClient client, Shard shard, string key, string value)
    {
        var problems = new List<string>();
        if (!string.Equals(await client.GetAsync(key), value, StringComparison.Ordinal))
            problems.Add($"{shard.Primary.Name} accepted a write but does not return the key [read-failed]");
        problems.AddRange(await EachAsync(shard.Replicas, async replica =>
        {
            if (context.Shape.Failover == FailoverMode.Cluster)
                await context.Nodes.TextAsync(replica, Login.Application, "READONLY");
            var arrived = await Polling.UntilAsync(
                async () => string.Equals(await context.Nodes.TextAsync(replica, Login.Application, "GET", key), value, StringComparison.Ordinal),
                arrived => arrived, s_replicationTimeout, s_pause, context.Time, CancellationToken.None);
            return arrived ? [] : [$"{replica.Name} did not receive a key written to its primary [not-replicated]"];
        }));
        return problems;
    }

    private sealed record ShardOutcome(IReadOnlyList<string> Problems, string? Warning, bool WasReadBack);
}
