using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Reads a deployment's restarts and role changes from the ends of its nodes' logs.</summary>
internal static class EventReader
{
    // A replica without a link logs five lines a second, so this covers a quarter of an hour even then.
    private const int MaxLines = 5000;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(3);

    /// <summary>Does not fail if a log cannot be read, but says so in the result's limits.</summary>
    public static async Task<EventHistory> ReadAsync(RunningDeployment deployment, TimeProvider time, CancellationToken stop)
    {
        if (!PlatformSupport.IsSupported(DayTwoOperation.Logs, deployment, out _))
        {
            var source = deployment.Service is null ? "The nodes' logs cannot be read from this machine" : "The service exposes no server log";
            return new([], [$"{source}, so restarts, failovers and earlier errors are unknown."]);
        }

        var maintenance = NodeMaintenance.Of(deployment, time);
        using var deadline = new CancellationTokenSource(s_timeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop, deadline.Token);
        var logs = await Task.WhenAll(deployment.Nodes.Select(node => ReadLogAsync(maintenance, node, limit.Token)));
        stop.ThrowIfCancellationRequested();

        var limits = logs.Select(log => log.Failure ?? FindGap(log.Node, log.Lines)).OfType<string>().ToList();
        if (deployment.DataNodes.Any(node => node.Configuration.GetValueOrDefault("loglevel") == "warning"))
            limits.Add("With redis.loglevel warning, the servers do not log every restart and role change.");
        return new(EventAnalyzer.Analyze(logs.Select(log => (log.Node, log.Lines))), [.. limits])
        {
            Logs = logs.ToImmutableDictionary(
                log => log.Node.Name, log => log.Lines.Select(LogEntry.Of).ToImmutableArray(), StringComparer.Ordinal),
        };
    }

    private static async Task<(RunningNode Node, IReadOnlyList<LogLine> Lines, string? Failure)> ReadLogAsync(
        NodeMaintenance maintenance, RunningNode node, CancellationToken stop)
    {
        var lines = new List<LogLine>();
        try
        {
            await maintenance.ReadLogAsync(node, MaxLines, follow: false, lines.Add, stop);
            return (node, lines, null);
        }
        catch (Exception e) when (e is CommandException or OperationCanceledException)
        {
            // A part of a log would make a server that still runs look silent.
            var reason = e is CommandException ? e.Message.Replace($"{node.Name}: ", "", StringComparison.Ordinal) : "its log did not arrive in time";
            return (node, [], $"The events of {node.Name} are unknown: {reason}.");
        }
    }

    private static string? FindGap(RunningNode node, IReadOnlyList<LogLine> lines)
    {
        var hasLostContainers = lines.Any(line => line.Exit?.EarlierExits > 0);
        var first = lines.FirstOrDefault(line => line.At > DateTimeOffset.MinValue);
        if (first is null || (lines.Count < MaxLines && !hasLostContainers))
            return null;
        var reason = hasLostContainers ? "Kubernetes keeps the log of only one previous container" : "only the end of its log is read";
        return string.Create(CultureInfo.InvariantCulture, $"The events of {node.Name} before {first.At:u} are unknown, because {reason}.");
    }
}
