using System.Globalization;
using System.Text.RegularExpressions;

namespace RedisInfra.Backups;

/// <summary>The value of <c>restore --at</c>.</summary>
/// <param name="Moment">Null for the newest moment that the archive has.</param>
internal sealed partial record RecoveryPoint(DateTimeOffset? Moment)
{
    public const string Examples = "latest, 2027-01-31T14:05:09Z, \"2027-01-31 15:05\", 15:05:09, \"yesterday 23:30\" or \"10m ago\"";

    private const string LatestText = "latest";

    private static readonly string[] s_times = ["H:mm", "H:mm:ss", "H:mm:ss.FFFFFFF", "h:mmtt", "h:mm tt", "h:mm:sstt", "h:mm:ss tt"];

    public static RecoveryPoint Latest { get; } = new(Moment: null);

    /// <summary>The other moment that the text can mean, because the clocks were changed in that hour.</summary>
    public DateTimeOffset? OtherMeaning { get; private init; }

    [GeneratedRegex(
        @"^((?<count>[0-9]{1,6}(\.[0-9]+)?) ?(?<unit>s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?) ?)+ago\z",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Ago { get; }

    // Only the year may come first, because 01/02 is January in one country and February in another.
    [GeneratedRegex(
        @"^((?<date>[0-9]{4}[-/][0-9]{1,2}[-/][0-9]{1,2})[T ]|(?<day>today|yesterday) (at )?)?"
        + @"(?<time>[0-9:.]+( ?[ap]m)?) ?(?<zone>Z|UTC|GMT|(UTC|GMT)?(?<sign>[+-])(?<hours>0?[0-9]|1[0-3])(:?(?<minutes>[0-5][0-9]))?)?\z",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Clock { get; }

    /// <summary>Returns null if the text is no time. A time without a zone is in this machine's zone.</summary>
    public static RecoveryPoint? Parse(string text, TimeProvider time)
    {
        text = string.Join(' ', text.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        if (text.Equals(LatestText, StringComparison.OrdinalIgnoreCase))
            return Latest;
        return (ParseUnixTime(text) ?? ParseAgo(text, time)) is { } moment ? new(moment) : ParseClock(text, time);
    }

    public override string ToString() => Moment is { } moment ? MomentText.Of(moment) : LatestText;

    private static DateTimeOffset? ParseUnixTime(string text) =>
        (text.Length, long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) switch
        {
            (10, true) => DateTimeOffset.FromUnixTimeSeconds(number),
            (13, true) => DateTimeOffset.FromUnixTimeMilliseconds(number),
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

    private static RecoveryPoint? ParseClock(string text, TimeProvider time)
    {
        var parts = Clock.Match(text).Groups;
        if (!TimeOnly.TryParseExact(parts["time"].Value, s_times, CultureInfo.InvariantCulture, DateTimeStyles.None, out var clock))
            return null;
        var zone = parts["zone"].Success ? ZoneOf(parts) : time.LocalTimeZone;
        RecoveryPoint On(DateOnly day) => InZone(day.ToDateTime(clock), zone);

        if (parts["date"].Success)
        {
            var dashed = parts["date"].Value.Replace('/', '-');
            var isDate = DateOnly.TryParseExact(dashed, "yyyy-M-d", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date);
            return isDate && date.Year is >= 1970 and < 9999 ? On(date) : null;
        }

        var now = time.GetUtcNow();
        var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, zone).DateTime);
        // Just after midnight, 23:50 means yesterday. A time that is only a little ahead is more likely a wrong zone or a typing error.
        var isYesterday = parts["day"].Success
            ? parts["day"].Value.Equals("yesterday", StringComparison.OrdinalIgnoreCase)
            : On(today).Moment - now > TimeSpan.FromHours(14);
        return On(isYesterday ? today.AddDays(-1) : today);
    }

    private static RecoveryPoint InZone(DateTime local, TimeZoneInfo zone)
    {
        DateTimeOffset WithOffsetOf(DateTime day) => new DateTimeOffset(local, zone.GetUtcOffset(day)).ToUniversalTime();

        return zone.IsAmbiguousTime(local) || zone.IsInvalidTime(local)
            ? new(WithOffsetOf(local.AddDays(-1))) { OtherMeaning = WithOffsetOf(local.AddDays(1)) }
            : new(WithOffsetOf(local));
    }

    private static TimeZoneInfo ZoneOf(GroupCollection parts)
    {
        int Number(string name) => parts[name].Success ? int.Parse(parts[name].Value, CultureInfo.InvariantCulture) : 0;

        var offset = new TimeSpan(Number("hours"), Number("minutes"), 0) * (parts["sign"].Value == "-" ? -1 : 1);
        return TimeZoneInfo.CreateCustomTimeZone(parts["zone"].Value, offset, displayName: null, standardDisplayName: null);
    }
}
