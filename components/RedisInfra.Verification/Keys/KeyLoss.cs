using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>
/// Distinguishes lost data from keys that clients, expiry and eviction removed. If the replication history is unbroken, nothing
/// was lost. If it is broken, as after a restart, the counters of the old and the new process must explain the missing keys.
/// </summary>
/// <remarks>
/// <para>The number of keys shows no loss of data since the last count.</para>
/// <para>An update counts each shard's keys before and after a change. The check passes if the current primary is the process that was counted, or was
/// its replica. Otherwise the counters of expired, evicted and deleted keys must explain the missing ones. After a restart, up to half of the keys with a
/// TTL count as expired, and all of them once half of their average TTL has passed. In a full cache, up to half of all keys count as evicted.</para>
/// <para>With a count from an earlier command, it fails only if a shard is now empty. After an update that did not verify its count, every missing key
/// must be explained. With persistence, it also fails if every node of a shard has started without its data files. Without persistence, it reports a
/// restart's loss and passes, unless a running replica had the keys. A complete restore or an import ends a loss. The verification Job has no earlier
/// counts.</para>
/// </remarks>
internal sealed class KeyLoss(RunningDeployment deployment, KeyCensus now)
{
    public const string Name = "keys";

    internal const string HowToAccept =
        "To accept the keys as they are, run `redisinfra up --accept-loss`, or give the consent that `pulumi up` prints if Pulumi manages the stack";

    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    /// <param name="before">The count before a change; null if nothing changed.</param>
    /// <param name="recorded">The count stored by the last successful run; null if there was none.</param>
    public CheckResult Judge(KeyCensus? before, KeyCensus? recorded)
    {
        before = IsComparable(before) ? before : null;
        recorded = IsComparable(recorded) ? recorded : null;
        var byCounts = JudgeCounts(before, recorded is { Shards.IsEmpty: false } ? recorded : null);
        if (byCounts.Status == VerificationStatus.Failed)
            return byCounts;
        if (recorded is null)
            return WithWarnings(byCounts, [.. EmptyShard.DescribeWithoutHistory(now, deployment)]);

        // The counts miss keys that were written after the last count, and a loss that new writes conceal.
        var emptyShards = EmptyShard.Since(recorded, now, deployment).ToList();
        var result = WithWarnings(byCounts, [.. emptyShards.Where(shard => !shard.IsLoss).Select(shard => shard.Description), .. DescribePossibleFlushes(recorded)]);
        var losses = emptyShards.Where(shard => shard.IsLoss).Select(shard => shard.Description).ToList();
        if (losses.Count == 0)
            return result;
        return result with { Status = VerificationStatus.Failed, Detail = $"{string.Join(", ", losses)}. {Advice()}" };
    }

    private static CheckResult WithWarnings(CheckResult result, string[] warnings) =>
        warnings.Length == 0 ? result : result with { Warning = string.Join("; ", warnings) };

    private CheckResult JudgeCounts(KeyCensus? before, KeyCensus? recorded)
    {
        var baseline = before ?? recorded;
        if (baseline is null)
            return new(Name, VerificationStatus.NotApplicable, "there is no earlier key count to compare with");
        if (!now.HasAllPrimaries)
        {
            var primaries = now.Shards.Count(s => s.Value.IsPrimary);
            return new(Name, VerificationStatus.Failed, $"{primaries} of {now.Planned} shards have a primary that answers, so the keys cannot be counted [no-primary]");
        }

        if (FindLosses(before, recorded).FirstOrDefault() is not { } loss)
        {
            var label = before is null ? "when last counted" : "before";
            return new(Name, VerificationStatus.Passed, $"{Text(now.Keys)} keys, {Text(baseline.Keys)} {label}");
        }

        var isPersistent = baseline.Persistent && now.Persistent;
        return isPersistent || IsLostDespiteReplica(before)
            ? new(Name, VerificationStatus.Failed, $"{loss}. {Advice()}")
            : new(Name, VerificationStatus.Passed, $"{loss}: persistence is off, as planned [no-persistence]");
    }

    /// <summary>
    /// Returns whether an earlier census is comparable: it has the same platform and a node that is still planned. Otherwise, the plan discarded
    /// its data.
    /// </summary>
    private bool IsComparable(KeyCensus? earlier) => earlier is not null
        && string.Equals(earlier.Platform, deployment.Platform, StringComparison.Ordinal)
        && deployment.DataNodes.Any(n => earlier.Nodes.Contains(n.Name));

    /// <summary>Describes the losses that the earlier counts reveal, starting with the most recent count. The sequence is lazy.</summary>
    private IEnumerable<string> FindLosses(KeyCensus? before, KeyCensus? recorded)
    {
        var losses = Enumerable.Empty<string>();
        if (before is not null)
            losses = FindMissingKeys(before, "before").Concat(FindEmptyShards(before, "before", excused: _ => false));
        if (recorded is not null)
            losses = losses.Concat(FindEmptyShards(recorded, "when last counted", excused: shard => MayHaveBeenFlushed(recorded, shard)));
        if (recorded is { Unproven: true })
            losses = losses.Concat(FindMissingKeys(recorded, "before an earlier change"));
        return losses;
    }

    /// <param name="label">Says in the message when the earlier count was taken.</param>
    private IEnumerable<string> FindMissingKeys(KeyCensus earlier, string label)
    {
        // Ignore shards that were down at the earlier count, so that their keys cannot hide another shard's loss.
        var remaining = earlier.Planned == now.Planned
            ? now.Shards.Where(s => earlier.Shards.ContainsKey(s.Key)).Sum(s => s.Value.Keys)
            : now.Keys;
        var missing = earlier.Keys - remaining - ExplainedRemovals(earlier);
        if (missing > 0)
            yield return $"{Text(now.Keys)} keys, {Text(earlier.Keys)} {label}: {Text(missing)} of them neither expired nor were evicted or deleted{CountsByShard(earlier)} [keys-lost]";
    }

    /// <param name="label">Says in the message when the earlier count was taken.</param>
    private IEnumerable<string> FindEmptyShards(KeyCensus earlier, string label, Func<int, bool> excused)
    {
        // After resharding, only the totals can be compared.
        if (earlier.Planned != now.Planned)
        {
            if (earlier.Keys > 0 && now.Keys == 0 && earlier.Keys > ExplainedRemovals(earlier))
                yield return $"0 keys, {Text(earlier.Keys)} {label}";
            yield break;
        }

        var emptyShards = UnexplainedEmptyShards(earlier).Where(shard => !excused(shard))
            .Select(shard => $"{now.Shards[shard].Node} holds 0 keys, its shard had {Text(earlier.Shards[shard].Keys)} {label} [shard-empty]")
            .ToList();
        if (emptyShards.Count > 0)
            yield return string.Join(", ", emptyShards);
    }

    private IEnumerable<int> UnexplainedEmptyShards(KeyCensus earlier) =>
        from shard in earlier.Shards
        where earlier.Planned == now.Planned && now.Shards.GetValueOrDefault(shard.Key) is { Keys: 0 } && shard.Value.Keys > ExplainedRemovals(earlier, shard.Key)
        select shard.Key;

    private IEnumerable<string> DescribePossibleFlushes(KeyCensus recorded) =>
        from shard in UnexplainedEmptyShards(recorded)
        where now.Persistent && MayHaveBeenFlushed(recorded, shard)
        select $"{now.Shards[shard].Node} holds 0 keys, its shard had {Text(recorded.Shards[shard].Keys)} when last counted. "
            + "The nodes kept their data files, so an application probably flushed the keys before a restart [maybe-flushed]";

    /// <summary>Returns whether an application may flush, and the shard kept its files. A restart resets the counter that would prove the flush.</summary>
    private bool MayHaveBeenFlushed(KeyCensus earlier, int shard) =>
        now.EmptyStarts is not null
        && deployment.DataNodes.Where(node => (node.Shard ?? 0) == shard).All(node => now.KeptFilesSince(earlier, node.Name))
        && ApplicationMayFlush;

    private bool ApplicationMayFlush =>
        deployment.DefaultMayFlush
        || deployment.Users?.Values.Any(user => Removals.FlushCommands.Any(new AclRules(user.Settings, user.DisabledCommands).Allows)) == true;

    /// <summary>Returns whether a shard is empty although a replica held its data. That is a loss even without persistence.</summary>
    private bool IsLostDespiteReplica(KeyCensus? before) =>
        before is not null && before.ShardsWithReplicaData.Any(shard => now.Shards.GetValueOrDefault(shard)?.Keys == 0);

    private long ExplainedRemovals(KeyCensus earlier) => earlier.Shards.Keys.Sum(shard => ExplainedRemovals(earlier, shard));

    /// <summary>Returns how many of a shard's earlier keys may have been removed by clients, expiry or eviction.</summary>
    private long ExplainedRemovals(KeyCensus earlier, int shard)
    {
        var earlierCount = earlier.Shards[shard];
        var currentCount = now.Shards.GetValueOrDefault(shard);
        if (currentCount is null)
            return EstimateUnseenRemovals(earlierCount, earlier);

        // Slot migration removes keys without breaking the history, so the history is evidence only if the number of shards is unchanged.
        if (earlier.Planned == now.Planned && currentCount.Continues(earlierCount))
            return Math.Max(0, earlierCount.Keys - currentCount.Keys);

        if (string.Equals(earlierCount.Process, currentCount.Process, StringComparison.Ordinal))
        {
            var wasFlushed = currentCount.Flushed > earlierCount.Flushed;
            return wasFlushed ? earlierCount.Keys : Math.Min(earlierCount.Keys, currentCount.Removed - earlierCount.Removed);
        }

        // Another process is the primary now. If it already ran at the earlier count, its counters include removals from before that count.
        var elapsed = now.At - earlier.At;
        var predatesCount = currentCount.Uptime > elapsed + s_second;
        if (currentCount.Flushed > 0 && !predatesCount)
            return earlierCount.Keys;
        var removedByNewProcess = predatesCount ? EstimateRemovals(currentCount, elapsed) : currentCount.Removed;
        return Math.Min(earlierCount.Keys, EstimateUnseenRemovals(earlierCount, earlier) + removedByNewProcess);
    }

    /// <summary>
    /// Estimates the keys that the old process removed after it was counted. The estimate adds its usual removal rate to half of the keys that
    /// could expire or be evicted. All keys with a TTL count once half of their average TTL has passed.
    /// </summary>
    private long EstimateUnseenRemovals(KeyCount count, KeyCensus earlier)
    {
        var elapsed = now.At - earlier.At;
        var expired = elapsed * 2 > count.LifeLeft ? count.Expiring : count.Expiring / 2;
        return EstimateRemovals(count, elapsed) + Math.Max(expired, count.Evicts ? count.Keys / 2 : 0);
    }

    /// <summary>Returns twice the number of keys that the process removes on average in the elapsed time, which is capped at its uptime.</summary>
    private static long EstimateRemovals(KeyCount count, TimeSpan elapsed) =>
        (long)(count.Removed * 2 * Math.Min(1, elapsed / (count.Uptime + s_second)));

    private string CountsByShard(KeyCensus earlier)
    {
        if (earlier.Planned != now.Planned || now.Planned == 1)
            return "";
        var counts = earlier.Shards.Select(s => $"shard {Text(s.Key)}: {Text(s.Value.Keys)}, now {Text(now.Shards[s.Key].Keys)}");
        return $" ({string.Join(", ", counts)})";
    }

    private string Advice()
    {
        var places = deployment.DataNodes.Select(n => n.Data).OfType<string>().ToImmutableArray();
        var stack = deployment.Stack is null ? "" : $" --stack {deployment.Stack}";
        var choice = now.Keys > 0 ? ", with --match \"*\" to keep the current keys or --overwrite to replace them" : "";
        return $"To get the keys back, stop the clients that write, and run `redisinfra restore{stack} --deployment {deployment.Name}`{choice}. "
            + $"If the nodes' files may have newer data than the backup, copy them first{(places.IsEmpty ? "" : $": {string.Join(", ", places)}")}. {HowToAccept}";
    }

    private static string Text(long count) => count.ToString(CultureInfo.InvariantCulture);
}
