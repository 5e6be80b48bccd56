using System.Globalization;
using System.Text.RegularExpressions;

namespace RedisInfra.Backups;

/// <summary>The value of <c>restore --at</c>.</summary>
/// <param name="Moment">Null for the newest moment that the archive has.</param>
internal sealed partial record RecoveryPoint(DateTimeOffset? Moment)
{
    public const string Examples = "latest, 2027-01-31T14:05:09Z, \"2027-01-31 15:05\", 15:05:09, \"yesterday 23:30\" or \"10m ago\"";

    private const string LatestText = "latest";

    public static RecoveryPoint Latest { get; } = new(Moment: null);

    /// <summary>The other moment that the text can mean.</summary>
    public DateTimeOffset? OtherMeaning { get; private init; }

    /// <summary>Why the text has an <see cref="OtherMeaning"/>.</summary>
    public string? Ambiguity { get; private init; }

    [GeneratedRegex(
        @"^((?<count>[0-9]{1,6}(\.[0-9]+)?) ?(?<unit>s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?) ?)+ago\z",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Ago { get; }

    /// <summary>Returns null if the text is no time. A time without a zone is in this machine's zone.</summary>
    public static RecoveryPoint? Parse(string text, TimeProvider time)
    {
        text = string.Join(' ', text.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        if (text.Equals(LatestText, StringComparison.OrdinalIgnoreCase))
            return Latest;
        return (ParseUnixTime(text) ?? ParseAgo(text, time)) is { } moment ? new(moment) : ClockText.Parse(text, time);
    }

    /// <summary>Returns this point with a second meaning, unless that is the same moment.</summary>
    public RecoveryPoint Or(RecoveryPoint other, string why) =>
        other.Moment == Moment ? this : this with { OtherMeaning = other.Moment, Ambiguity = why };

    public override string ToString() => Moment is { } moment ? MomentText.Of(moment) : LatestText;

    // MONITOR prints seconds with a fraction, and stream IDs start with milliseconds.
    private static DateTimeOffset? ParseUnixTime(string text) =>
        (text.Split('.')[0].Length, decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)) switch
        {
            (10, true) => DateTimeOffset.FromUnixTimeMilliseconds((long)(number * 1000)),
            (13, true) => DateTimeOffset.FromUnixTimeMilliseconds((long)number),
            _ => null,
        };

    private static DateTimeOffset? ParseAgo(string text, TimeProvider time)
    {
        if (Ago.Match(text) is not { Success: true } match)
            return null;
        var seconds = match.Groups["count"].Captures.Zip(match.Groups["unit"].Captures).Sum(term =>
            double.Parse(term.First.Value, CultureInfo.InvariantCulture)
            * (char.ToLowerInvariant(term.Second.Value[0]) switch { 's' => 1, 'm' => 60, 'h' => 3600, _ => 86_400 }));
        var now = time.GetUtcNow();
        return seconds < now.ToUnixTimeSeconds() ? now.AddSeconds(-seconds) : null;
    }
}
