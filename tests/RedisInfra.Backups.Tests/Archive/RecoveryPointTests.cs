namespace RedisInfra.Backups.Tests;

public sealed class RecoveryPointTests
{
    [Theory]
    [InlineData(" Latest ", "latest")]
    [InlineData("2027-01-30T14:05:09.123Z", "2027-01-30T14:05:09.123Z")]
    [InlineData("2027-01-30 14:05:09Z", "2027-01-30T14:05:09.000Z")]
    [InlineData("2027-01-30 14:05 UTC", "2027-01-30T14:05:00.000Z")]
    [InlineData("2027-01-30T14:05:09-05:00", "2027-01-30T19:05:09.000Z")]
    [InlineData("2027-01-30 14:05:09 +0530", "2027-01-30T08:35:09.000Z")]
    [InlineData("2027/1/30  14:05", "2027-01-30T12:05:00.000Z")]
    [InlineData("0:20", "2027-01-30T22:20:00.000Z")]
    [InlineData("23:50:10", "2027-01-30T21:50:10.000Z")]
    [InlineData("3:00", "2027-01-31T01:00:00.000Z")]
    [InlineData("yesterday 2:30 pm", "2027-01-30T12:30:00.000Z")]
    [InlineData("today at 00:10", "2027-01-30T22:10:00.000Z")]
    [InlineData("10m ago", "2027-01-30T22:20:00.000Z")]
    [InlineData("1 hour 30 seconds ago", "2027-01-30T21:29:30.000Z")]
    [InlineData("1800000000", "2027-01-15T08:00:00.000Z")]
    [InlineData("1800000000500", "2027-01-15T08:00:00.500Z")]
    [InlineData("1800000000.500123", "2027-01-15T08:00:00.500Z")]
    [InlineData("2027-01-30T14:05:09.123456789Z", "2027-01-30T14:05:09.123Z")]
    [InlineData("2027-01-30 14:05:09,123", "2027-01-30T12:05:09.123Z")]
    [InlineData("2027-01-30 14:05:09.123 +0100 CET", "2027-01-30T13:05:09.123Z")]
    [InlineData("2027-01-30 14:05 UTC+1", "2027-01-30T13:05:00.000Z")]
    [InlineData("2027-01-02 14:05", "2027-01-02T12:05:00.000Z")]
    [InlineData("30 Jan 2027 14:05:09.123 UTC", "2027-01-30T14:05:09.123Z")]
    [InlineData("Sat, 30 Jan 2027 14:05:09 GMT", "2027-01-30T14:05:09.000Z")]
    [InlineData("Sat Jan 30 14:05:09 UTC 2027", "2027-01-30T14:05:09.000Z")]
    [InlineData("30 January 2027, 14:05 UTC", "2027-01-30T14:05:00.000Z")]
    [InlineData("Jan 30 14:05:09", "2027-01-30T12:05:09.000Z")]
    [InlineData("Dec 31 23:00:00", "2026-12-31T21:00:00.000Z")]
    [InlineData("1/30/2027 2:05 PM", "2027-01-30T12:05:00.000Z")]
    [InlineData("30.01.2027 14:05", "2027-01-30T12:05:00.000Z")]
    [InlineData("22:00Z", "2027-01-30T22:00:00.000Z")]
    [InlineData("yesterday 3pm", "2027-01-30T13:00:00.000Z")]
    [InlineData("01/02/27 14:05", null)]
    [InlineData("01-02 14:05", null)]
    [InlineData("2027-01-30 14:05 CST", null)]
    [InlineData("2027-02-30 14:05", null)]
    [InlineData("2027-01-30", null)]
    [InlineData("25:00", null)]
    [InlineData("999999d ago", null)]
    [InlineData("10m", null)]
    [InlineData("", null)]
    public void A_time_is_read_as_people_type_it(string typed, string? expected)
    {
        // It is half past midnight on 31 January, two hours east of UTC.
        var time = new FakeTimeProvider(new(2027, 1, 30, 22, 30, 0, TimeSpan.Zero));
        time.SetLocalTimeZone(TimeZoneInfo.CreateCustomTimeZone("east", TimeSpan.FromHours(2), "east", "east"));

        Assert.Equal(expected, RecoveryPoint.Parse(typed, time)?.ToString());
    }

    [Theory]
    [InlineData("01/02/2027 14:05", 0, "2027-01-02T14:05:00.000Z", "2027-02-01T14:05:00.000Z")]
    [InlineData("02/02/2027 14:05", 0, "2027-02-02T14:05:00.000Z", null)]
    [InlineData("30 Jan 2027 14:05:09.123", 0, "2027-01-30T14:05:09.123Z", null)]
    [InlineData("17:M 30 Jan 2027 14:05:09.123", 0, "2027-01-30T14:05:09.123Z", null)]
    [InlineData("30 Jan 2027 14:05:09.123", 2, "2027-01-30T12:05:09.123Z", "2027-01-30T14:05:09.123Z")]
    public void The_order_of_a_date_and_the_zone_of_a_log_are_never_guessed(string typed, int hoursEast, string meaning, string? otherMeaning)
    {
        var time = new FakeTimeProvider(new(2027, 3, 1, 0, 0, 0, TimeSpan.Zero));
        time.SetLocalTimeZone(TimeZoneInfo.CreateCustomTimeZone("here", TimeSpan.FromHours(hoursEast), "here", "here"));

        var point = RecoveryPoint.Parse(typed, time)!;

        Assert.Equal((meaning, otherMeaning), (point.ToString(), point.OtherMeaning is { } other ? MomentText.Of(other) : null));
    }

    [Theory]
    [InlineData("2026-10-25 2:30", 60)]
    [InlineData("2026-03-29 2:30", -60)]
    [InlineData("2026-10-25 3:30", null)]
    [InlineData("2026-10-25 2:30 +01", null)]
    public void A_time_in_the_hour_of_a_clock_change_has_two_meanings(string typed, int? minutesApart)
    {
        var time = new FakeTimeProvider(new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero));
        time.SetLocalTimeZone(TimeZoneInfo.FromSerializedString(
            "CET;60;CET;CET;CEST;[01:01:2000;12:31:2099;60;[0;02:00:00;3;5;0;];[0;03:00:00;10;5;0;];];"));

        var point = RecoveryPoint.Parse(typed, time)!;

        Assert.Equal(minutesApart, (int?)(point.OtherMeaning - point.Moment)?.TotalMinutes);
    }
}
