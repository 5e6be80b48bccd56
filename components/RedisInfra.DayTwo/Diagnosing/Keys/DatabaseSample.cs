using StackExchange.Redis;

namespace RedisInfra.DayTwo;

/// <summary>The keys that were measured in one database of one node, and how many keys each stands for.</summary>
/// <param name="keys">The number of keys in the database.</param>
internal sealed class DatabaseSample(int database, long keys)
{
    // A key is extrapolated only if this many keys of the sample are of a similar size or larger.
    private const int MinSimilarKeys = 5;
    private const int SimilarSizeFactor = 4;

    private readonly Dictionary<RedisKey, MeasuredKey> _measured = [];
    private readonly HashSet<RedisKey> _random = [];

    public int Database => database;

    public long Keys => keys;

    /// <summary>The number of keys that were chosen at random.</summary>
    public int Size => _random.Count;

    /// <summary>Whether the sample has every key of the database.</summary>
    public bool IsComplete { get; set; }

    public IEnumerable<MeasuredKey> Measured => _measured.Values;

    public void AddRandom(MeasuredKey key)
    {
        _random.Add(key.Name);
        AddChosen(key);
    }

    /// <summary>Adds or updates a key that was looked for, and so says nothing about other keys.</summary>
    public void AddChosen(MeasuredKey key) => _measured[key.Name] = key;

    /// <summary>Returns each key with the number of keys that it stands for.</summary>
    public IEnumerable<(MeasuredKey Key, double Weight)> Weigh()
    {
        if (IsComplete || Size == 0)
            return Measured.Select(key => (key, 1.0));

        var sizes = _random.Select(name => _measured[name].Bytes).OrderDescending();
        var largestCommon = SimilarSizeFactor * sizes.Take(MinSimilarKeys).Last();
        var byRarity = Measured.ToLookup(key => key.Bytes > largestCommon);
        var rare = byRarity[true].ToList();
        var common = byRarity[false].ToList();
        var weight = Math.Max(1, (double)(keys - rare.Count) / common.Count(IsRandom));
        return [.. rare.Select(key => (key, 1.0)), .. common.Select(key => (key, IsRandom(key) ? weight : 0))];
    }

    private bool IsRandom(MeasuredKey key) => _random.Contains(key.Name);
}
