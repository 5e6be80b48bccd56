using System.Text;
using static RedisInfra.Backups.ClockCommand.Effect;

namespace RedisInfra.Backups;

/// <summary>Counts the keys of a stream that a <see cref="ClockCommand"/> changes.</summary>
internal sealed class ClockSurvey
{
    /// <summary>Bounds the memory of a restore's pod.</summary>
    public const int MostKeys = 500_000;

    private readonly HashSet<int> _hashes = [];
    private readonly HashSet<int> _series = [];

    public bool HasFieldTtls { get; private set; }

    public bool RemovesFieldTtls { get; private set; }

    /// <summary>The keys whose new value depends on a hash field that may have a TTL.</summary>
    public int KeysFromFields => _hashes.Count;

    /// <summary>The time series that got a sample whose time is not in the stream.</summary>
    public int UnstampedSeries => _series.Count;

    public void Add(ClockCommand command)
    {
        HasFieldTtls |= command.Kind is SetsFieldTtl or ReadsFieldAndSetsTtl or RemovesFieldTtl;
        RemovesFieldTtls |= command.Kind == RemovesFieldTtl;
        if (command.Kind is ReadsField or ReadsFieldAndSetsTtl)
            Count(_hashes, command.Arguments[0]);
        if (command.Kind == AddsSample && !HasTimestamp(command))
            Count(_series, command.Arguments[0]);
    }

    private static bool HasTimestamp(ClockCommand command)
    {
        var option = command.Arguments.Skip(2).SkipWhile(word => !Ascii.EqualsIgnoreCase(word, "TIMESTAMP"u8));
        return option.ElementAtOrDefault(1) is not (null or [(byte)'*']);
    }

    private static void Count(HashSet<int> keys, byte[] key)
    {
        var hash = default(HashCode);
        hash.AddBytes(key);
        if (keys.Count < MostKeys)
            keys.Add(hash.ToHashCode());
    }
}
