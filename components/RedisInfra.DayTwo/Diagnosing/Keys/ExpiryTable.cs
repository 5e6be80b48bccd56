using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Counts keys by when they expire, unless that is years away.</summary>
internal sealed class ExpiryTable
{
    // A peak spans two slots, so that it is found wherever it begins.
    private const int SlotSeconds = ExpiryPeak.Seconds / 2;

    private readonly Dictionary<long, (double Keys, byte[] Example)> _slots = [];

    /// <param name="weight">The number of keys that the key stands for.</param>
    public void Add(MeasuredKey key, double weight)
    {
        if (!LongTtl.IsLong(key.TtlMilliseconds) && key.TtlMilliseconds / 1000 / SlotSeconds is { } slot)
            _slots[slot] = (KeysIn(slot) + weight, key.Name);
    }

    /// <summary>Returns null if no key expires.</summary>
    public ExpiryPeak? FindPeak()
    {
        if (_slots.Count == 0)
            return null;
        var first = _slots.Keys.MaxBy(slot => KeysIn(slot) + KeysIn(slot + 1));
        var fuller = KeysIn(first + 1) > KeysIn(first) ? first + 1 : first;
        return new((long)(KeysIn(first) + KeysIn(first + 1)), first * SlotSeconds, PrintableText.Of(_slots[fuller].Example));
    }

    private double KeysIn(long slot) => _slots.GetValueOrDefault(slot).Keys;
}
