using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Sums measured keys into a <see cref="KeyProfile"/>, in bounded memory.</summary>
internal sealed class KeyProfileBuilder
{
    public const int LargestKeys = 10;

    private const int LargestPrefixes = 20;

    private readonly PriorityQueue<KeySize, long> _largest = new();
    private readonly PrefixTable _prefixes = new();
    private KeyUsage _total;

    /// <param name="weight">The number of keys that the key stands for; 0 if other keys already stand for it.</param>
    public void Add(MeasuredKey key, string node, int database, double weight)
    {
        if (KeyPrefix.IsOurs(key.Name))
            return;
        var usage = KeyUsage.Of(key, weight);
        _total = _total.Plus(usage);
        if (weight > 0)
            _prefixes.Add(KeyPrefix.Of(key.Name), usage);

        var isFull = _largest.Count == LargestKeys;
        if (isFull && key.Bytes <= _largest.Peek().Bytes)
            return;
        if (isFull)
            _largest.Dequeue();
        _largest.Enqueue(new(PrintableText.Of(key.Name), node, database, key.Type, key.Bytes, key.Elements), key.Bytes);
    }

    public KeyProfile Build(IEnumerable<string> limits)
    {
        var total = _total.Named("");
        var largest = _largest.UnorderedItems.Select(item => item.Element).Where(key => key.Bytes > 0);
        return new()
        {
            Keys = total.Keys,
            Measured = _total.Measured,
            Bytes = total.Bytes,
            KeysWithoutTtl = total.KeysWithoutTtl,
            BytesWithoutTtl = total.BytesWithoutTtl,
            Largest = [.. largest.OrderByDescending(key => key.Bytes).ThenBy(key => key.Key, StringComparer.Ordinal)],
            Prefixes = _prefixes.Largest(LargestPrefixes),
            Limits = [.. limits.Distinct(StringComparer.Ordinal)],
        };
    }
}
