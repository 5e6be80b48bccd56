using Microsoft.Extensions.Diagnostics.HealthChecks;
using StackExchange.Redis;

namespace RedisInfra.Client;

/// <summary>Unhealthy while a shard refuses this application's writes. Degraded while another node is down, or writes cannot be tested.</summary>
/// <param name="initialTimeout">The timeout in milliseconds until the application's own options are known.</param>
/// <remarks>
/// If its test write is denied, it retries that once a minute. Meanwhile it detects a shard that refuses all writes only on Redis 7 or later, and only if
/// the user may run SET and EVAL.
/// </remarks>
internal sealed class ShardHealthCheck(LazyConnection source, RedisClientSettings settings, int initialTimeout) : IHealthCheck
{
    /// <summary>A replica that hangs must not make the check slower than the one second that Kubernetes gives a probe.</summary>
    private static readonly TimeSpan s_pingTimeout = TimeSpan.FromMilliseconds(300);

    private readonly WriteTest _writes = new(settings.HealthCheckKeyPrefix, TimeProvider.System);

    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(source.Options?.SyncTimeout ?? initialTimeout);
        var opening = source.GetAsync();
        var test = TestAsync(opening, deadline.Token);
        var cause = ExplainIfSlowAsync(opening, test, deadline.Token);
        try
        {
            return await test;
        }
        catch (RedisServerException e)
        {
            return new(context.Registration.FailureStatus, $"A shard has no writable primary: {e.Message}", e);
        }
        catch (Exception e)
        {
            var problem = opening.IsCompletedSuccessfully ? "A shard has no writable primary" : "Not connected";
            return new(context.Registration.FailureStatus, $"{problem}: {await cause ?? Describe(e, opening)}", e);
        }
        finally
        {
            await deadline.CancelAsync();
        }
    }

    private async Task<HealthCheckResult> TestAsync(Task<DeploymentConnection> opening, CancellationToken deadline)
    {
        var connection = await opening.WaitAsync(deadline);
        var redis = connection.Multiplexer;
        var silent = FindSilentAsync(redis.GetServers().Concat(connection.Sentinels));
        string? untested = null;
        if (settings.HealthCheckReadOnly)
            await redis.GetDatabase().PingAsync(CommandFlags.DemandMaster).WaitAsync(deadline);
        else
            untested = await _writes.RunAsync(redis, source.Options!.User).WaitAsync(deadline);

        var primaries = untested ?? (settings.HealthCheckReadOnly ? "A primary answers." : "Every shard accepts writes.");
        if (await silent is { Length: > 0 } down)
            return HealthCheckResult.Degraded($"{primaries} Down: {down}");
        return untested is null ? HealthCheckResult.Healthy(primaries) : HealthCheckResult.Degraded(primaries);
    }

    /// <summary>Looks for the cause while the test still waits, so that both end by the deadline.</summary>
    private async Task<string?> ExplainIfSlowAsync(Task<DeploymentConnection> opening, Task test, CancellationToken deadline)
    {
        await test.WaitAsync(s_pingTimeout, deadline).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var wasAnswered = test.IsCompletedSuccessfully || test.Exception?.InnerException is RedisServerException;
        if (wasAnswered || opening.IsFaulted || deadline.IsCancellationRequested || source.Options is not { } options)
            return null;
        if (!opening.IsCompletedSuccessfully)
            return await ConnectionDiagnosis.ExplainFirstConnectionAsync(options, deadline);

        var primaries = (await opening).Multiplexer.GetServers().Where(server => !server.IsReplica).ToLookup(server => server.IsConnected);
        if (primaries.Count == 0)
            return "every known node is a replica";
        var silent = FindSilentAsync(primaries[true]);
        var disconnected = await ConnectionDiagnosis.ExplainAsync(options, primaries[false].Select(server => server.EndPoint), deadline);
        if (await silent is { Length: > 0 } hanging)
            return $"{hanging}: is connected, but does not answer. {disconnected}".TrimEnd();
        return disconnected ?? (primaries.Contains(false) ? "the node answers, but the client has not reconnected yet" : null);
    }

    private string Describe(Exception e, Task opening)
    {
        if (e is not (OperationCanceledException or TimeoutException) || opening.IsFaulted)
            return e.Message;
        if (opening.IsCompletedSuccessfully)
            return "the write got no answer in time, so writes are paused, or the server or this application is overloaded";
        var pending = source.Options is null ? "BeforeConnectAsync has not completed" : "the first connection is still being opened";
        return source.LastFailure?.Message ?? pending;
    }

    private static async Task<string> FindSilentAsync(IEnumerable<IServer> servers)
    {
        var pings = await Task.WhenAll(servers.Select(async server => (server.EndPoint, Answers: await AnswersAsync(server))));
        return string.Join(", ", pings.Where(ping => !ping.Answers).Select(ping => EndPointCollection.ToString(ping.EndPoint)));
    }

    private static async Task<bool> AnswersAsync(IServer server)
    {
        if (!server.IsConnected)
            return false;
        Task ping = server.PingAsync().WaitAsync(s_pingTimeout);
        await ping.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return ping.IsCompletedSuccessfully;
    }
}
