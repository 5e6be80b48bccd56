using System.Collections.Immutable;
using System.Globalization;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using RedisInfra.Topology;
using static System.FormattableString;

namespace RedisInfra.Verification;

/// <summary>Finds the causes of failures in the servers' replies and in the nodes' logs. Sends no extra queries to a healthy deployment.</summary>
internal sealed partial class Diagnosis(VerificationContext context, IReadOnlyList<NodeReading> readings)
{
    /// <summary>The code of a problem that neither waiting nor a restart solves.</summary>
    public const string ExpiredCertificate = "certificate-expired";

    // A replica without a link logs five lines a second, which must not hide the cause while it backs off for some minutes.
    private const int LogLines = 3000;

    private static readonly TimeSpan s_logTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Appends the causes to the details of the checks that failed.</summary>
    public static async Task<ImmutableArray<CheckResult>> ExplainAsync(VerificationContext context, ImmutableArray<CheckResult> results)
    {
        if (results.All(r => r.Status != VerificationStatus.Failed))
            return results;
        var diagnosis = new Diagnosis(context, await NodeReading.OfAllAsync(context));
        return [.. await Task.WhenAll(results.Select(diagnosis.WithCausesAsync))];
    }

    /// <summary>Explains each node that does not reply to <c>INFO</c>, or is loading.</summary>
    public Task<StatusProblem[]> OfUnavailableNodesAsync() => CollectAsync(readings.Where(r => r.Info is null || r.IsLoading), async reading =>
    {
        var (replied, problem) = await PingAsync(reading);
        return [problem, .. replied ? [] : await FindCausesInLogAsync(reading.Node, isFailing: true)];
    });

    /// <summary>Explains replicas without a link. The cause is as often in the primary's log as in the replica's.</summary>
    public async Task<StatusProblem[]> OfBrokenLinksAsync()
    {
        var shards = readings.Where(r => r.Replication is { LinkUp: false })
            .GroupBy(r => r.Node.Shard)
            .Where(shard => shard.Any(r => !r.Replication!.IsPrimary));
        return [.. (await Task.WhenAll(shards.Select(OfBrokenLinksInAsync))).SelectMany(causes => causes)];
    }

    public Task<StatusProblem[]> OfFailedSavesAsync() => CollectAsync(
        readings.Where(r => r.Info is not null && PersistenceCheck.FailedSaves(r.Node, r.Info).Any()),
        reading => FindCausesAsync(reading.Node, isFailing: true));

    private async Task<CheckResult> WithCausesAsync(CheckResult result)
    {
        if (result.Status != VerificationStatus.Failed)
            return result;
        StatusProblem[] causes = result.Name switch
        {
            "ping" => await OfUnavailableNodesAsync(),
            "replication" => await OfBrokenLinksAsync(),
            "persistence" => await OfFailedSavesAsync(),
            _ => [],
        };
        return result with { Detail = string.Join("; ", causes.Select(cause => cause.Message).Prepend(result.Detail)) };
    }

    private static async Task<StatusProblem[]> CollectAsync(IEnumerable<NodeReading> suspects, Func<NodeReading, Task<StatusProblem[]>> causes) =>
        [.. (await Task.WhenAll(suspects.Select(causes))).SelectMany(c => c)];

    /// <param name="shard">The primary, and the replicas that have no link to it.</param>
    private async Task<StatusProblem[]> OfBrokenLinksInAsync(IGrouping<int?, NodeReading> shard)
    {
        var causes = await CollectAsync(shard, reading => FindCausesAsync(reading.Node, isFailing: !reading.Replication!.IsPrimary));

        // A full volume makes the syncs repeat too.
        return causes.Length > 0 ? causes : [.. shard.Where(r => r.Node.Control?.Log is null).SelectMany(DetectResyncLoop)];
    }

    private async Task<StatusProblem[]> FindCausesAsync(RunningNode node, bool isFailing)
    {
        var logged = await FindCausesInLogAsync(node, isFailing);
        // A primary sends its snapshot without writing it, so its volume matters only if it fails itself.
        if (!isFailing || await FullDisk.ReadFreeSpaceAsync(context, node) is not { } free)
            return logged;
        // A snapshot is smaller than the data in memory, so that size counts only once a save has failed or syncs repeat.
        var shard = readings.Where(r => r.Replication is not null && r.Node.Shard == node.Shard).ToList();
        var hasFailed = shard.Exists(r => r.Info!.Number("sync_full") > shard.Count || PersistenceCheck.FailedSaves(r.Node, r.Info!).Any());
        var data = hasFailed ? shard.Max(r => ServerMemory.OfData(r.Info!)) : 0;
        return FullDisk.Describe(node, free, data) is { } full ? [full, .. logged.Where(cause => !FullDisk.IsAbout(node, cause))] : logged;
    }

    // Without the diagnosis script, a high sync_full count is the only sign that the replica output buffer overflows.
    private IEnumerable<StatusProblem> DetectResyncLoop(NodeReading reading)
    {
        if (reading.Info!.Number("sync_full") is { } syncs && syncs > context.Shape.DataNodes)
        {
            yield return new(
                Invariant($"{reading.Node.Name} has started {syncs} full syncs. If that number keeps rising, writes probably overflow the replica output buffer: raise memory.replicaBuffer"),
                Code: "resync-loop",
                reading.Node.Name);
        }
    }

    // StackExchange.Redis hides the error with which a server refuses its handshake, so this uses a raw connection.
    private async Task<(bool Replied, StatusProblem Problem)> PingAsync(NodeReading reading)
    {
        var node = reading.Node;
        (bool, StatusProblem) Silent(string text, string code = "no-answer") => (false, new($"{node.Name} {text}", code, node.Name));

        try
        {
            return (true, ExplainReply(reading, await PingAsync(node)));
        }
        catch (RedisNodeException e) when (e.Refused)
        {
            return (true, ExplainReply(reading, e.Reason));
        }
        catch (Exception e) when (e is RedisNodeException or IOException or TimeoutException)
        {
            var failure = e is RedisNodeException ? e.InnerException ?? e : e;
            if (failure is AuthenticationException
                && failure.GetBaseException().Message.Contains(nameof(X509ChainStatusFlags.NotTimeValid), StringComparison.Ordinal))
                return Silent("has a certificate, or a CA in its chain, that has expired or is not valid yet. Renew it, and run the update", ExpiredCertificate);
            if (failure is TunnelException && await FindOwnReasonAsync(node) is { } reason)
                return Silent($"doesn't answer, and its last message is: {reason}");
            var cause = failure switch
            {
                _ when RedisFailure.IsTimedOut(failure) => "The node is frozen, overloaded or cut off, or a long command blocks it",
                AuthenticationException => "The TLS handshake failed. Check the certificates' CA, names and expiry",
                TunnelException => "The server is not running, or the machine that runs it is down",
                IOException => "It closes the connection. It is at maxclients, or its TLS settings or its CA differ from the plan",
                _ => "Run the update to start it",
            };
            return Silent($"doesn't answer at {node.Address}: {RedisFailure.ReasonOf(failure).TrimEnd('.')}. {cause}");
        }
    }

    private async Task<string> PingAsync(RunningNode node)
    {
        if (context.Deployment.OperatorPassword is not { } password)
            return await context.Nodes.SendUnauthenticatedAsync(node, "PING");
        using var connection = await context.Nodes.LogInAsync(node, AclUsers.Operator, password);
        return await connection.AskAsync("PING").WaitAsync(TimeSpan.FromSeconds(2), context.Time);
    }

    private static StatusProblem ExplainReply(NodeReading reading, string reply)
    {
        var error = reply.TrimStart('-');
        var node = reading.Node.Name;
        StatusProblem Answer(string remedy, string code) => new($"{node} answers \"{error}\". {remedy}", code, node);

        return error.Split(' ')[0] switch
        {
            "BUSY" => Answer("A script blocks it. Wait, or send SCRIPT KILL or FUNCTION KILL as operator", code: "busy"),
            "LOADING" => Answer("Wait until it has loaded its data", code: "loading"),
            "WRONGPASS" or "NOAUTH" => Answer("Its passwords differ from the plan. Run the update", code: "login-failed"),
            "ERR" when error.Contains("max number of clients", StringComparison.Ordinal) =>
                Answer("Close connections, or raise redis.maxclients", code: "maxclients"),
            _ when reading.Failure is { } failure => StatusProblem.Of(failure),
            _ => new($"{node} is still loading its data", Code: "loading", node),
        };
    }

    /// <summary>Pipes the end of the node's log through the diagnosis script, and returns the causes that it prints.</summary>
    private async Task<StatusProblem[]> FindCausesInLogAsync(RunningNode node, bool isFailing)
    {
        if (node.Control?.Log is not { } log)
            return FullDisk.FindInLog(node, await ReadLogAsync(node)) is { } full ? [full] : [];
        var readLog = string.Create(CultureInfo.InvariantCulture, $"(LINES={LogLines} FOLLOW=; {log}) 2>&1");
        var script = NodeScripts.All[NodeScripts.Diagnosis];
        var command = $"{readLog} | WITH_CODES=yes sh -c {ShellWord.Of(script)} sh {ShellWord.Of(node.Name)} {(isFailing ? "failing" : "")}";
        var result = await ShellProcess.ReadAsync(command, s_logTimeout, context.Time, CancellationToken.None);
        return
        [
            .. from line in result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
               let fields = line.Split(' ', 2)
               select StatusProblem.OfMessage(PrintableText.OfLine(fields[^1]), code: fields[0], node.Name),
        ];
    }

    /// <summary>Returns the node script's last message, unless the server has logged since.</summary>
    private async Task<string?> FindOwnReasonAsync(RunningNode node)
    {
        var prefix = $"{node.Name}: ";
        return Enumerable.Reverse((await ReadLogAsync(node)).Split('\n', StringSplitOptions.RemoveEmptyEntries))
            .Select(line => PrintableText.OfLine(ScriptTime().Replace(line, "")))
            .Where(line => !line.EndsWith("[counters]", StringComparison.Ordinal))
            .TakeWhile(line => line.StartsWith(prefix, StringComparison.Ordinal))
            .FirstOrDefault(line => !line.Contains("[dns-outage", StringComparison.Ordinal))?[prefix.Length..];
    }

    private async Task<string> ReadLogAsync(RunningNode node)
    {
        if (context.Deployment.Gateway is not INodeLogs logs)
            return "";
        using var timeout = new CancellationTokenSource(s_logTimeout, context.Time);
        return await logs.ReadLogAsync(node, LogLines, timeout.Token);
    }

    // A node that still runs the scripts of an earlier release logs no time.
    [GeneratedRegex(@"^\d\d \w{3} \d{4} [\d:.]+ ", RegexOptions.None, matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex ScriptTime();
}
