using System.Globalization;
using System.Text.RegularExpressions;

namespace RedisInfra.Backups;

/// <summary>Reads a time of day with an optional date and zone. The framework parses it, and this class finds each moment that it can mean.</summary>
internal static partial class ClockText
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase;
    private const int Timeout = 10_000;

    /// <summary>Just after midnight, 23:50 means yesterday. A time that is only a little ahead is more likely a wrong zone or a typing error.</summary>
    private static readonly TimeSpan s_furthestAhead = TimeSpan.FromHours(14);

    private static readonly DateTimeFormatInfo[] s_dateOrders = [DateTimeFormatInfo.InvariantInfo, new() { ShortDatePattern = "dd/MM/yyyy" }];

    // The framework would take a date alone for midnight.
    [GeneratedRegex("[0-9]+(:[0-9]| ?[ap]m)", Options, Timeout)]
    private static partial Regex TimeOfDay { get; }

    [GeneratedRegex("(?<![0-9])(?<![+]|:[0-9]{2}[.])(19[7-9]|2[0-9]{2})[0-9](?![0-9])", Options, Timeout)]
    private static partial Regex Year { get; }

    // As `date` prints it.
    [GeneratedRegex("(?<=:[0-9]{2}( GMT| [+-][0-9]+)?) [0-9]{4}\\z", Options, Timeout)]
    private static partial Regex LastYear { get; }

    [GeneratedRegex(@"\b(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)", Options, Timeout)]
    private static partial Regex Month { get; }

    [GeneratedRegex("^(?<day>today|yesterday) (at )?", Options, Timeout)]
    private static partial Regex NamedDay { get; }

    // A server puts its process ID and its role first.
    [GeneratedRegex("^([0-9]+:[A-Z] )?(?<time>[0-9]{2} [A-Z]{3} [0-9]{4} [0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?)\\z", Options, Timeout)]
    private static partial Regex LogTime { get; }

    // The name is redundant in UTC+2, and in Go's +0200 CEST.
    [GeneratedRegex("(UTC|GMT)(?=[+-])|(?<=[+-][0-9]{4}) [A-Z]{3,5}\\z", Options, Timeout)]
    private static partial Regex NameOfOffset { get; }

    [GeneratedRegex("(?<=:[0-9]{2}),(?=[0-9])", Options, Timeout)]
    private static partial Regex DecimalComma { get; }

    /// <summary>Returns null if the text is no time.</summary>
    public static RecoveryPoint? Parse(string text, TimeProvider time)
    {
        var inLog = LogTime.Match(text).Groups["time"];
        text = DecimalComma.Replace(NameOfOffset.Replace(inLog.Success ? inLog.Value : text, ""), ".")
            .Replace("UTC", "GMT", StringComparison.OrdinalIgnoreCase);
        if (!TimeOfDay.IsMatch(text))
            return null;
        if (LastYear.Match(text) is { Success: true } last)
            text = WithYear(text[..last.Index], last.Value.Trim());
        if (!Year.IsMatch(text))
            return Month.IsMatch(text) ? InLatestYear(text, time) : OnLatestDay(text, time);

        var readings = s_dateOrders.Select(order => Read(text, order, time.LocalTimeZone)).OfType<RecoveryPoint>().Distinct().ToList();
        return readings switch
        {
            [] => null,
            [var monthFirst, var dayFirst] => monthFirst.Or(dayFirst, "its first number can be the month or the day"),
            [var local] when inLog.Success => local.Or(
                Read(text, s_dateOrders[0], TimeZoneInfo.Utc)!,
                "a log's time has no zone. A container logs UTC, and a local node logs in the system's zone, whatever TZ says"),
            _ => readings[0],
        };
    }

    // The framework takes no year after the time of day.
    private static string WithYear(string text, string year) => text.Insert(TimeOfDay.Match(text).Index, $"{year} ");

    // As syslog and journalctl print it.
    private static RecoveryPoint? InLatestYear(string text, TimeProvider time)
    {
        var latest = time.GetUtcNow() + s_furthestAhead;
        return new[] { latest.Year, latest.Year - 1 }
            .Select(year => Read(WithYear(text, year.ToString(CultureInfo.InvariantCulture)), s_dateOrders[0], time.LocalTimeZone))
            .FirstOrDefault(point => point?.Moment <= latest);
    }

    private static RecoveryPoint? OnLatestDay(string text, TimeProvider time)
    {
        var named = NamedDay.Match(text);
        string On(DateTime day) => string.Create(CultureInfo.InvariantCulture, $"{day:yyyy-MM-dd} {text[named.Length..]}");

        var now = time.GetUtcNow();
        if (!TryRead(On(now.DateTime), s_dateOrders[0], out _, out var offset))
            return null;
        var today = now.ToOffset(offset ?? time.LocalTimeZone.GetUtcOffset(now)).Date;
        var ofToday = Read(On(today), s_dateOrders[0], time.LocalTimeZone);
        var isYesterday = named.Success
            ? named.Groups["day"].Value.Equals("yesterday", StringComparison.OrdinalIgnoreCase)
            : ofToday?.Moment - now > s_furthestAhead;
        return isYesterday ? Read(On(today.AddDays(-1)), s_dateOrders[0], time.LocalTimeZone) : ofToday;
    }

    /// <param name="zone">Applies if the text names none.</param>
    private static RecoveryPoint? Read(string text, DateTimeFormatInfo order, TimeZoneInfo zone)
    {
        if (!TryRead(text, order, out var clock, out var offset) || clock.Year is < 1970 or >= 9999)
            return null;
        RecoveryPoint With(TimeSpan ahead) => new(new DateTimeOffset(clock, ahead).ToUniversalTime());

        if (offset is null && (zone.IsAmbiguousTime(clock) || zone.IsInvalidTime(clock)))
            return With(zone.GetUtcOffset(clock.AddDays(-1))).Or(With(zone.GetUtcOffset(clock.AddDays(1))), "the clocks were changed in that hour");
        return With(offset ?? zone.GetUtcOffset(clock));
    }

    /// <param name="offset">Null if the text names no zone.</param>
    private static bool TryRead(string text, DateTimeFormatInfo order, out DateTime clock, out TimeSpan? offset)
    {
        var isTime = DateTimeOffset.TryParse(text, order, DateTimeStyles.AssumeUniversal, out var moment);
        var hasZone = DateTime.TryParse(text, order, DateTimeStyles.AdjustToUniversal, out var adjusted) && adjusted.Kind == DateTimeKind.Utc;
        (clock, offset) = (moment.DateTime, hasZone ? moment.Offset : null);
        return isTime;
    }
}
