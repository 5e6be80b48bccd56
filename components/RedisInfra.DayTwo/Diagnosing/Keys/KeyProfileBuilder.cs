using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Sums measured keys into a <see cref="KeyProfile"/>, in bounded memory.</summary>
internal sealed class KeyProfileBuilder
{
    public const int LargestKeys = 10;

    private const int LargestPrefixes = 20;
    private const int LargestTags = 3;
    private const int MaxTags = 10_000;
    private const int MaxLocks = 100;

    private readonly PriorityQueue<KeySize, long> _largest = new();
    private readonly PrefixTable _prefixes = new();
    private readonly ExpiryTable _expiries = new();
    private readonly List<KeySize> _locks = [];
    private Dictionary<(string Tag, int Slot), KeyUsage> _tags = [];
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
        AddToTag(key.Name, usage);
        _expiries.Add(key, weight);
        var mayBeLock = key is { HasTtl: false, Type: "string" or "hash" } && _locks.Count < MaxLocks;
        if (mayBeLock && KeyPurpose.IsLock(Encoding.UTF8.GetString(key.Name)))
            _locks.Add(new(PrintableText.Of(key.Name), node, database, key.Type, key.Bytes, key.Elements));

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
            Tags = [.. Largest(LargestTags).Select(tag => new TagUsage(tag.Key.Tag, tag.Key.Slot, (long)tag.Value.Keys, (long)tag.Value.Bytes))],
            ExpiryPeak = _expiries.FindPeak(),
            LocksWithoutTtl = [.. _locks],
            Limits = [.. limits.Distinct(StringComparer.Ordinal)],
        };
    }

    private void AddToTag(byte[] name, KeyUsage usage)
    {
        if (HashSlot.TagOf(name) is not { } range)
            return;
        var tag = (PrintableText.Of(name.AsSpan()[range.Start..range.End]), HashSlot.Of(name));
        _tags[tag] = _tags.GetValueOrDefault(tag).Plus(usage);
        if (_tags.Count >= MaxTags)
            _tags = Largest(MaxTags / 2).ToDictionary();
    }

    private IEnumerable<KeyValuePair<(string Tag, int Slot), KeyUsage>> Largest(int tags) =>
        _tags.OrderByDescending(tag => tag.Value.Bytes).Take(tags);
}
