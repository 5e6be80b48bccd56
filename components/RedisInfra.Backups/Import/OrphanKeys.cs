using System.Globalization;
using RedisInfra.Client;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>
/// Counts the keys that a copy leaves out, because their node does not own their hash slot. An abandoned resharding leaves such
/// keys behind. No client can read them, so the application may have deleted or replaced them long ago.
/// </summary>
internal sealed class OrphanKeys
{
    private const int MaxListed = 10;

    private readonly List<DatabaseKey> _listed = [];

    public long Count { get; private set; }

    /// <summary>How many of the keys are known to have a TTL.</summary>
    public long Expiring { get; private set; }

    public void Add(DatabaseKey key, bool expires)
    {
        Count++;
        if (expires)
            Expiring++;
        if (_listed.Count < MaxListed)
            _listed.Add(key);
    }

    /// <summary>
    /// Counts the keys that Redis 8.8 hides from <c>SCAN</c>, and includes in its key count. Counts none if the primary refuses.
    /// </summary>
    /// <param name="slots">The hash slots that the primary owns.</param>
    public async Task AddUnlistedAsync(ImportSource source, IServer primary, IReadOnlySet<int> slots, CancellationToken stop)
    {
        using var connection = new RespConnection(await source.DialAsync(primary, stop)) { StallTimeout = SourceDeployment.Timeout };
        await connection.LogInAsync(source.Credentials, stop);

        // Outside a transaction, clients' writes would change the counts in between.
        var countSlots = slots.Select(slot => new object[] { "CLUSTER", "COUNTKEYSINSLOT", slot.ToString(CultureInfo.InvariantCulture) });
        // A refusal is found with one slot, so that it does not fill the source's ACL log and error counts.
        object[][] probe = [["MULTI"], ["DBSIZE"], countSlots.First(), ["EXEC"]];
        if ((await connection.AskAllAsync(probe, stop))[^1] is not object?[])
            return;
        var replies = await connection.AskAllAsync([["MULTI"], ["DBSIZE"], .. countSlots, ["EXEC"]], stop);
        var counts = Array.ConvertAll(replies[^1] as object?[] ?? [], NumberOf);
        if (counts is [{ } all, .. var owned] && !owned.Contains(null))
            Count += all - owned.Sum(count => count!.Value);

        static long? NumberOf(object? reply) =>
            long.TryParse(RespReader.TextOf(reply), CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    /// <summary>Returns null if there are no such keys.</summary>
    public Omission? Describe()
    {
        if (Count == 0)
            return null;
        var examples = _listed.Count == 0 ? "" : $". They include {string.Join(", ", _listed)}";
        var finding = string.Create(
            CultureInfo.InvariantCulture,
            $"{Count:#,0} of its keys cannot be imported or read by any client, because their nodes do not own their hash slots{examples}");
        return new(DataParts.OrphanKeys, finding, "If the applications still need them, run `redis-cli --cluster fix`", "[orphan-keys]");
    }
}
