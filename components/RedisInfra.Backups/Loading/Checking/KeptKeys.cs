using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Finds which of the keys that a partial restore keeps differ from the backup, such as a counter that restarted at 1.</summary>
internal sealed class KeptKeys(KeyWriter writer)
{
    private const int MaxListed = 100;

    /// <summary>A value that uses more memory than this, plus a multiple of the backup's value, has grown. Reading it could block.</summary>
    private const long GrownBytes = 128 * 1024;
    private const int MaxMemoryPerByte = 100;

    private readonly PieceLookup _pieces = new(writer);
    private readonly List<string> _listed = [];
    private bool _currentKeyDiffers;
    private bool _canCompare = true;

    public long Differing { get; private set; }

    public async Task CompareAsync(List<RdbEntry> kept, CancellationToken stop)
    {
        var areEqual = await Task.WhenAll(kept.Select(entry => IsEqualAsync(entry, stop)));
        foreach (var (entry, isEqual) in kept.Zip(areEqual))
        {
            _currentKeyDiffers = !isEqual || (_currentKeyDiffers && !entry.StartsKey);
            if (!entry.EndsKey || !_currentKeyDiffers)
                continue;
            Differing++;
            if (_listed.Count < MaxListed)
                _listed.Add(entry.Database == 0 ? entry.QuotedKey : $"{entry.QuotedKey} in database {entry.Database}");
        }
    }

    /// <summary>Returns a warning, or null if no key differs.</summary>
    public string? Describe()
    {
        if (Differing == 0)
            return null;
        var hint = Differing > _listed.Count ? ", which narrower patterns list" : "";
        var doubt = _canCompare ? "" : " or could not be compared with it";
        return $"these keys were kept, but differ from the backup{doubt}: {ShortList.OfFirst(_listed, Differing)}{hint}. "
            + "To replace a key, restore it with --match and --overwrite [kept-keys-differ]";
    }

    private async Task<bool> IsEqualAsync(RdbEntry entry, CancellationToken stop)
    {
        try
        {
            var isEqual = entry.Piece is null ? await HasValueAsync(entry, stop) : await _pieces.ContainsAsync(entry, stop);
            if (isEqual is null)
                _canCompare = false;
            return isEqual is true;
        }
        catch (RedisServerException e) when (!KeyWriter.IsTransient(e))
        {
            _canCompare = false; // Redis 6.0 lacks some of the commands
            return false;
        }
    }

    private async Task<bool?> HasValueAsync(RdbEntry entry, CancellationToken stop)
    {
        var size = Math.Max(entry.Value.Length, entry.Size.Bytes);
        if (await MeasureAsync(entry, stop) > GrownBytes + (MaxMemoryPerByte * size))
            return false;
        var found = await writer.WithRetriesAsync(entry.Database, keys => keys.KeyDumpAsync(entry.Key, CommandFlags.DemandMaster), stop);
        return found is null
            ? false
            : ValueDigest.AreEqual(entry, new(entry.Database, entry.Key, ExpiresAt: null, found), writer.Now.ToUnixTimeMilliseconds());
    }

    /// <summary>Returns the memory that the deployment's key uses, or null if the deployment does not say.</summary>
    private async Task<long?> MeasureAsync(RdbEntry entry, CancellationToken stop)
    {
        try
        {
            object[] arguments = ["USAGE", (RedisKey)entry.Key];
            return (long?)await writer.WithRetriesAsync(entry.Database, keys => keys.ExecuteAsync("MEMORY", arguments, CommandFlags.DemandMaster), stop);
        }
        catch (RedisServerException e) when (!KeyWriter.IsTransient(e))
        {
            return null;
        }
    }
}
