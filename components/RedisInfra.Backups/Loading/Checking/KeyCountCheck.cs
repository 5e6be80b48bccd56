using System.Globalization;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>Compares a deployment's key count after a load with the number of keys that it must have.</summary>
/// <param name="hasMarker">Whether the restore marker is among the counted keys.</param>
/// <param name="remedy">Tells the user how to start over.</param>
internal sealed class KeyCountCheck(string name, KeyCensus before, KeyCensus now, bool hasMarker, string remedy)
{
    public KeyCensus Now => now;

    /// <summary>The calls during the load that may have deleted a key.</summary>
    public long Deletions => TargetCensus.GrowthOf(before, now, count => count.Deletions);

    /// <summary>Fails if keys are missing that neither expired nor were deleted by clients. Returns the tally without the expired keys.</summary>
    /// <param name="deleted">How many keys clients may have deleted.</param>
    /// <param name="expiredKeys">How many keys may have expired.</param>
    /// <param name="expiredHashes">How many hashes may be gone, because their fields have expired.</param>
    public KeyTally RequireAll(KeyTally tally, long deleted, long expiredKeys, long expiredHashes)
    {
        var evicted = TargetCensus.GrowthOf(before, now, count => count.Evicted);
        var found = now.Keys - (hasMarker ? 1 : 0);
        var expired = Math.Clamp(tally.Written - found, 0, expiredKeys + expiredHashes);
        var missingOverall = tally.Written - expired - found;
        // Keys without a TTL are also compared separately, because expiry cannot explain their absence.
        var foundWithoutTtl = found - now.Shards.Values.Sum(s => s.Expiring);
        var missingWithoutTtl = tally.Written - tally.Expiring - expiredHashes - foundWithoutTtl;
        var missing = Math.Max(missingOverall, missingWithoutTtl);
        if (evicted == 0 && missing <= deleted)
            return tally with { Written = tally.Written - expired, Expiring = Math.Max(0, tally.Expiring - expired), Expired = tally.Expired + expired };
        var counts = string.Create(CultureInfo.InvariantCulture, $"{tally.Written} keys were written but {found} were found");
        var cause = evicted > 0 ? $"{evicted} were evicted; raise `memory.limit` and deploy, then" : "a failover may have lost some;";
        throw new BackupException($"{name}: {counts}: {cause} {remedy} [key-count-differs]");
    }
}
