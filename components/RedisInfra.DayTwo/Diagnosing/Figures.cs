using System.Globalization;

namespace RedisInfra.DayTwo;

/// <summary>Formats rounded measurements for people.</summary>
internal static class Figures
{
    public static string Number(double value) => value.ToString("#,0", CultureInfo.InvariantCulture);

    /// <param name="share">A fraction, where 1 is the whole.</param>
    public static string Percent(double share) => $"{Number(100 * share)} %";

    public static string Bytes(long bytes) => bytes switch
    {
        >= 1L << 30 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 30):0.#}Gi"),
        >= 1L << 20 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 20):0}Mi"),
        >= 1L << 10 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 10):0}Ki"),
        _ => bytes.ToString(CultureInfo.InvariantCulture),
    };

    public static string Milliseconds(double milliseconds) => milliseconds < 1000
        ? $"{Number(milliseconds)} ms"
        : string.Create(CultureInfo.InvariantCulture, $"{milliseconds / 1000:#,0.0} s");

    public static string Time(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    /// <summary>Says when something was counted, from its start to its last period.</summary>
    public static string Span(DateTimeOffset from, CounterPeriod last) =>
        last.IsObserved ? $"this was counted since {Time(from)}, and goes on" : $"this happened between {Time(from)} and {Time(last.To)}";
}
