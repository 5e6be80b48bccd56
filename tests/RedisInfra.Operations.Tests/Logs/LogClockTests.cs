using System.Globalization;

namespace RedisInfra.Operations.Tests;

/// <summary>Dating the lines of a log.</summary>
public sealed class LogClockTests
{
    private static readonly TimeZoneInfo s_zone = TimeZoneInfo.CreateCustomTimeZone("east", TimeSpan.FromHours(2), "", "");

    [Theory]
    [InlineData("10:00:01.250", "7:M 01 Jan 2027 12:00:01.250 * Ready")]
    [InlineData("10:00:01.250", "01 Jan 2027 12:00:01.250 n: starting as primary")]
    [InlineData("10:00:01.000", "01 Jan 2027 12:00:01 n: starting as primary")]
    [InlineData("10:00:01.250", "7:M 01 Jan 2027 12:00:01.250 * Ready", "n: a line of older scripts")]
    [InlineData("10:00:01.250", "7:M 01 Jan 2027 12:00:01.250 * Ready", "01 Jan 2027 12:00:01 n: a line of busybox")]
    [InlineData("09:00:00.123", "2027-01-01T09:00:00.123456789Z 7:M 01 Jan 2027 12:00:01.250 * Ready")]
    [InlineData("08:00:00.123", "2027-01-01T09:00:00.123456789+01:00 n: starting as primary")]
    public void A_line_has_the_time_of_the_platform_or_its_own_or_that_of_the_line_before(string expected, params string[] log)
    {
        var last = log.Select(new LogClock(s_zone).Read).ToList()[^1];

        Assert.Equal($"2027-01-01 {expected}", last.At.ToString("yyyy-MM-dd HH:mm:ss.fff", CultureInfo.InvariantCulture));
        Assert.DoesNotContain("T09", last.Text, StringComparison.Ordinal);
    }
}
