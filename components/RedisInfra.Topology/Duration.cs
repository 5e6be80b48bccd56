using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Durations as stack files write them: <c>500ms</c>, <c>5s</c>, <c>2m</c>.</summary>
public static class Duration
{
    private static readonly (string Suffix, TimeSpan Unit)[] s_units =
    [
        ("ms", TimeSpan.FromMilliseconds(1)), ("s", TimeSpan.FromSeconds(1)), ("m", TimeSpan.FromMinutes(1)),
    ];

    /// <summary>Reads a duration as a stack file does: <c>DownAfter = Duration.Parse("5s")</c>.</summary>
    /// <exception cref="FormatException">The text is not a duration of at most 24 hours.</exception>
    public static TimeSpan Parse(string text) =>
        TryParse(text, out var duration) ? duration : throw InvalidText.Error(text, DurationText.Explain(text));

    /// <summary>Parses a duration such as <c>500ms</c>, <c>30sec</c>, <c>1.5s</c> or <c>1m30s</c>. The maximum is 24 hours.</summary>
    public static bool TryParse(string? text, out TimeSpan duration)
    {
        var parsed = DurationText.Parse(text, DurationText.Longest);
        duration = parsed ?? default;
        return parsed is not null;
    }

    /// <summary>Formats a duration in the largest unit that gives a whole number.</summary>
    public static string Format(TimeSpan duration)
    {
        var (suffix, unit) = s_units.Reverse().First(u => duration.Ticks % u.Unit.Ticks == 0 || u.Unit.Ticks == TimeSpan.TicksPerMillisecond);
        return string.Create(CultureInfo.InvariantCulture, $"{duration.Ticks / unit.Ticks}{suffix}");
    }
}
