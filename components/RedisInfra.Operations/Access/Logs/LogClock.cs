using System.Globalization;
using System.Text.RegularExpressions;

namespace RedisInfra.Operations;

/// <summary>Dates the lines of one node's log, which it must get in their order.</summary>
/// <param name="zone">The zone of the times that the node itself writes. A server logs its local time.</param>
internal sealed partial class LogClock(TimeZoneInfo zone)
{
    private DateTimeOffset _last = DateTimeOffset.MinValue;

    /// <summary>The zone of a server on this machine. It starts with an empty environment, so <c>TZ</c> does not apply.</summary>
    public static TimeZoneInfo MachineZone
    {
        get
        {
            var link = new FileInfo("/etc/localtime").LinkTarget;
            var name = link?.Split("zoneinfo/")[^1];
            return name is not null && TimeZoneInfo.TryFindSystemTimeZoneById(name, out var found) ? found : TimeZoneInfo.Local;
        }
    }

    /// <summary>Returns whether Docker, Kubernetes or the node has put a time on the line.</summary>
    public static bool HasTime(string line) => PlatformTime().IsMatch(line) || NodeTime().IsMatch(line);

    /// <summary>Prefers the time that Docker or Kubernetes put before the line, and removes it from the text.</summary>
    public LogLine Read(string line)
    {
        var culture = CultureInfo.InvariantCulture;
        var stamp = PlatformTime().Match(line);
        if (DateTimeOffset.TryParse(stamp.Groups["time"].Value, culture, out var received))
        {
            _last = received.ToUniversalTime();
            return new(_last, line[stamp.Length..]);
        }

        var written = NodeTime().Match(line).Groups["time"].Value;
        if (DateTime.TryParseExact(written, "dd MMM yyyy HH:mm:ss.FFF", culture, DateTimeStyles.None, out var local))
        {
            // The time never goes back, so that sorting keeps the order of the file.
            var at = new DateTimeOffset(local, zone.GetUtcOffset(local)).ToUniversalTime();
            _last = at > _last ? at : _last;
        }

        return new(_last, line);
    }

    [GeneratedRegex(@"^(?<time>\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)) ", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex PlatformTime();

    // A server puts its process ID and its role first, and the node scripts do not.
    [GeneratedRegex(@"^(\d+:[A-Z] )?(?<time>\d\d \w{3} 2\d{3} [\d:.]+) ", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex NodeTime();
}
