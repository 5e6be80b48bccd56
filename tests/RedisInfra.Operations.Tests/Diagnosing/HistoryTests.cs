using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>A node's log dates its faults.</summary>
public sealed class HistoryTests
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch.AddYears(50);

    private static readonly InfoReply s_totals = InfoReply.Parse("uptime_in_seconds:90000\nerrorstat_OOM:count=50");

    [Fact]
    public void A_burst_of_errors_has_the_time_of_its_line()
    {
        var line = EntryOf("node-0: in 30 s from errorstat_OOM:count=10 to errorstat_OOM:count=50 [counters]");

        var burst = Assert.Single(CounterHistory.Of("node-0", [line], s_totals, s_now), period => !period.Errors.IsEmpty);

        Assert.Equal((line.At.AddSeconds(-30), line.At, 40), (burst.From, burst.To, burst.Errors["OOM"]));
    }

    [Theory]
    [InlineData("node-0: another message")]
    [InlineData("node-0: in 0 s from to errorstat_OOM:count=50 [counters]")]
    public void Totals_of_unknown_age_are_no_incident(string line) =>
        Assert.All(CounterHistory.Of("node-0", [EntryOf(line)], s_totals, s_now), period => Assert.Empty(period.Errors));

    [Theory]
    [InlineData("flags=P sub=1", "SubscriberDropped ... notifier")]
    [InlineData("flags=N sub=0", "ReaderDropped ... notifier")]
    [InlineData("flags=S sub=0", "ReplicaDropped ... 10.0.0.7")]
    public void A_dropped_client_is_named(string fields, string expected)
    {
        var entry = EntryOf(
            $"7:M 01 Jan 2020 00:00:00.000 # Client id=9 addr=10.0.0.7:5000 name=notifier {fields} user=default "
            + "scheduled to be closed ASAP for overcoming of output buffer limits.");

        var fault = LoggedFault.Of("node-0", entry)!;

        MessageAssert.Contains(expected, $"{fault.Kind} {fault.Detail}");
    }

    [Fact]
    public void An_escape_code_in_a_line_becomes_text() => Assert.Equal(
        @"\x1b[2J: No space left on device",
        LoggedFault.Of("node-0", EntryOf("7:M 01 Jan 2020 00:00:00.000 # \u001b[2J: No space left on device"))!.Detail);

    private static LogEntry EntryOf(string line) => LogEntry.Of(new(s_now.AddMinutes(-5), line));
}
