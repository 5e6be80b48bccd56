using System.Globalization;
using RedisInfra.Topology;
using static RedisInfra.Verification.Tests.ServiceSamples;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the drill that fails a managed service's primary and measures the effect on an application.</summary>
[Runs(Needs.Linux)] // its doubles are shell commands
public sealed class ServiceDrillTests : IDisposable
{
    /// <summary>Longer than the write gap that the drill attributes to the network.</summary>
    private static readonly TimeSpan s_outage = TimeSpan.FromSeconds(1.5);

    private readonly string _marker = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
    private long _outageBegan;

    [Theory]
    [InlineData(DrillKind.Graceful)]
    [InlineData(DrillKind.Crash)]
    public async Task No_drill_applies_to_a_service_without_a_failover_operation(DrillKind kind)
    {
        var result = await DrillAsync(Service(Good), kind);
        Assert.Equal(VerificationStatus.NotApplicable, result.Status);
        MessageAssert.Verify("[unsupported-on-platform]", result.Detail);
        Assert.Null(result.WriteGapMs);
    }

    [Fact]
    public async Task The_graceful_drill_does_not_apply_to_a_service_that_can_only_fail_a_primary() =>
        MessageAssert.Verify("[crash-only]", (await DrillAsync(Rebooting("true"), DrillKind.Graceful)).Detail);

    [Fact]
    public async Task A_service_that_rejects_the_fault_request_fails_the_drill()
    {
        var result = await DrillAsync(Rebooting("echo forbidden >&2; exit 1"), DrillKind.Crash);
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Verify("forbidden ... [fault-command-failed]", result.Detail);
    }

    [Fact]
    public async Task A_fault_without_an_observed_effect_fails_the_drill()
    {
        var context = Deployments.Context(Rebooting("true"), Endpoint());
        var drill = new ServiceDrill(context, DrillKind.Crash, new(), TimeProvider.System)
        {
            ObservationTimeout = TimeSpan.FromSeconds(2),
            MinFaultGap = TimeSpan.FromMinutes(1), // a pause of this process must not count as the fault
        };
        var result = await drill.RunAsync(CancellationToken.None);
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Verify("2 ... [fault-not-observed]", result.Detail);
        Assert.True(result.Acknowledged > 0);
    }

    [Fact]
    public async Task The_gap_that_an_application_sees_is_measured_and_judged()
    {
        var result = await DrillAsync(Rebooting($"touch '{_marker}'"), DrillKind.Crash, ClientWithOutage());
        Assert.Equal(VerificationStatus.Passed, result.Status);
        Assert.InRange(result.WriteGapMs!.Value, 1_000, 18_000);
        Assert.Contains("timeout", result.Detail, StringComparison.Ordinal);
        Assert.True(result.Acknowledged > 0);
        Assert.Equal((0, 0, result.Acknowledged), (result.AcknowledgedLost, result.TotalLost, result.TotalAcknowledged));
    }

    [Fact]
    public async Task A_gap_beyond_the_budget_fails_the_drill()
    {
        var result = await DrillAsync(Rebooting($"touch '{_marker}'"), DrillKind.Crash, ClientWithOutage(), budget: TimeSpan.FromMilliseconds(500));
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Contains("500 ms", result.Detail);
    }

    [Theory, Runs(Tier.Ci)]
    [InlineData(0, 5460)]
    [InlineData(5461, 10922)]
    [InlineData(10923, 16383)]
    public async Task A_fault_on_any_shard_is_detected_if_the_endpoint_hides_its_slots(int first, int last)
    {
        var nodes = Endpoint().Refuse("d CLUSTER NODES", "NOPERM this user has no permissions");
        var result = await DrillAsync(
            Sharded(Rebooting($"touch '{_marker}'")), DrillKind.Crash, ClientWithOutage(first, last), nodes);
        Assert.Equal(VerificationStatus.Passed, result.Status);
        Assert.EndsWith(string.Create(CultureInfo.InvariantCulture, $"timeout (slots {first}-{last})"), result.Detail, StringComparison.Ordinal);
        Assert.InRange(result.WriteGapMs!.Value, 1_000, 18_000);
    }

    [Fact]
    public async Task The_shards_of_a_service_come_from_CLUSTER_NODES()
    {
        var nodes = Endpoint().Answer("d CLUSTER NODES", """
            aaa 10.0.0.4:15000@15000 myself,master - 0 1 1 connected 0-99
            bbb 10.0.0.4:15001@15001 slave aaa 0 1 1 connected
            ccc 10.0.0.4:15002@15002 master - 0 1 2 connected 100-16383
            """);
        var result = await DrillAsync(Sharded(Rebooting($"touch '{_marker}'")), DrillKind.Crash, ClientWithOutage(0, 99), nodes);
        Assert.EndsWith("timeout (slots 0-99)", result.Detail, StringComparison.Ordinal);
    }

    public void Dispose() => File.Delete(_marker);

    /// <summary>A client whose writes to these slots fail for a while, once the fault was ordered.</summary>
    private FakeClient ClientWithOutage(int first = 0, int last = 16383) => new()
    {
        Slot = SlotOf,
        OnSet = key =>
        {
            if (Volatile.Read(ref _outageBegan) == 0 && File.Exists(_marker))
                Interlocked.CompareExchange(ref _outageBegan, TimeProvider.System.GetTimestamp(), 0);
            var slot = SlotOf(key.Split('{', '}')[1]);
            var since = Volatile.Read(ref _outageBegan);
            var isDuringOutage = since > 0 && TimeProvider.System.GetElapsedTime(since) < s_outage;
            if (isDuringOutage && slot >= first && slot <= last)
                throw new TimeoutException();
            return Task.CompletedTask;
        },
    };

    // Tags are t0, t1, …
    private static int SlotOf(string tag) => int.Parse(tag[1..], CultureInfo.InvariantCulture) * 4099 % 16384;

    private static Task<DrillResult> DrillAsync(
        RunningDeployment deployment, DrillKind kind, FakeClient? client = null, FakeNodes? nodes = null, TimeSpan? budget = null)
    {
        var context = Deployments.Context(deployment, nodes ?? Endpoint(), client ?? new FakeClient());
        var drill = new ServiceDrill(context, kind, new DrillBudget { WriteGap = budget }.OrDefault(deployment, kind), TimeProvider.System)
        {
            ObservationTimeout = TimeSpan.FromSeconds(30),
        };
        return drill.RunAsync(CancellationToken.None);
    }
}
