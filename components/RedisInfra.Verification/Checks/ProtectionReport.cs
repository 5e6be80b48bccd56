using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Judges the monitor loops of a deployment, for the <c>protection</c> check and for <c>status</c>.</summary>
internal sealed class ProtectionReport(IReadOnlyList<MonitorReading> readings)
{
    private const string Remedy = "Run the update (`up`), or `redisinfra restart` on Kubernetes";

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);

    public IReadOnlyList<MonitorReading> Readings => readings;

    public ImmutableArray<StatusProblem> Problems =>
    [
        .. Describe(
            MonitorState.Stopped,
            $"the monitor loop is not running, so its failover protections are off. {Remedy}",
            code: "protection-stopped"),
        .. Describe(
            MonitorState.Unsupervised,
            $"the monitor loop has lost its supervisor, so nothing would restart it. {Remedy}",
            code: "protection-unsupervised"),
        .. Describe(
            MonitorState.Unreadable,
            "the monitor loop cannot read the server's INFO reply, so its failover protections are off. Use a supported server version",
            code: "reply-unreadable"),
        .. readings.Where(r => r.Failure is not null).Select(r => new StatusProblem(r.Failure!, Node: r.Node.Name)),
    ];

    public ImmutableArray<string> Warnings => [.. OfEarlierReleases.Select(problem => problem.Message)];

    private IEnumerable<StatusProblem> OfEarlierReleases =>
    [
        .. Describe(
            MonitorState.Outdated,
            $"the monitor loop is from an earlier release. {Remedy}",
            code: "protection-outdated"),
        .. Describe(
            MonitorState.Absent,
            $"no monitor loop has reported. The server may be from an earlier release. {Remedy}",
            code: "protection-absent"),
    ];

    /// <summary>Queries the nodes until the report is settled or the timeout expires. A node whose loop is armed is queried only once.</summary>
    public static Task<ProtectionReport> ReadAsync(
        VerificationContext context, IEnumerable<RunningNode> nodes, Func<ProtectionReport, bool> isSettled, TimeSpan timeout)
    {
        var latest = nodes.Select(node => new MonitorReading(node, MonitorState.Unknown)).ToArray();
        async Task<ProtectionReport> ReadOnceAsync()
        {
            latest = await Task.WhenAll(latest.Select(async r => r.State == MonitorState.Armed ? r : await MonitorReading.OfAsync(context.Nodes, r.Node)));
            return Of(latest);
        }

        return Polling.UntilAsync(ReadOnceAsync, isSettled, timeout, s_pause, context.Time, CancellationToken.None);
    }

    public bool Has(MonitorState state) => readings.Any(reading => reading.State == state);

    // A server without a loop may be from an early release, or not ours at all. That is ruled out if one of its peers has a loop that reports.
    private static ProtectionReport Of(MonitorReading[] found)
    {
        var expectsLoops = Array.Exists(found, r => r.State is MonitorState.Armed or MonitorState.Unreadable or MonitorState.Unsupervised or MonitorState.Stopped);
        return new([.. found.Select(r => expectsLoops && r.State == MonitorState.Absent ? r with { State = MonitorState.Stopped } : r)]);
    }

    private IEnumerable<StatusProblem> Describe(MonitorState state, string text, string code)
    {
        if (Has(state))
            yield return new StatusProblem(text, code).On([.. readings.Where(r => r.State == state).Select(r => r.Node.Name)]);
    }
}
