using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Writes a key to every shard as an application does, and reads it back from the primary and from each replica. Fails during a restore.</summary>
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
            var problems = await Task.WhenAll(shards.Select(shard => CheckShardAsync(context, client, shard)));
            string[] unfinished = await client.GetAsync(UnfinishedLoad.Key) is { } source ? [UnfinishedLoad.Describe(source)] : [];
            var replicas = shards.Sum(s => s.Replicas.Length);
            var andReplicas = replicas > 0 ? $" and {Count(replicas, "replica")}" : "";
            return new Finding(
                [.. problems.SelectMany(p => p), .. unfinished],
                $"written as an application and read from {Count(shards.Length, "primary node")}{andReplicas}");
        }
        catch (Exception e) when (RedisFailure.Is(e) && e is not RedisNodeException)
        {
            return new Finding([$"an application can't write: {RedisFailure.ReasonOf(e)} [write-failed]"], "");
        }
    }

    private static async Task<IEnumerable<string>> CheckShardAsync(VerificationContext context, IApplicationClient client, Shard shard)
    {
        var value = Guid.NewGuid().ToString("N", CultureInfo.InvariantCulture);
        var key = $"redisinfra:check:{{{SlotTag.For(shard, client)}}}:{value}";
        await client.SetAsync(key, value, s_expiry);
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
        await client.DeleteAsync(key);
        if (context.Deployment.Service is null)
        {
            var info = InfoReply.Parse(await context.Nodes.TextAsync(shard.Primary, Login.Operator, "INFO", "memory", "errorstats"));
            problems.AddRange(WriteHealth.FindMemoryProblems(shard.Primary, info));
        }

        return problems;
    }
}
