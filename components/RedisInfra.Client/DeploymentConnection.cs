using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using StackExchange.Redis;

namespace RedisInfra.Client;

/// <summary>The connections to a deployment's data nodes and sentinels. Applications, drills and workloads all open them here.</summary>
internal sealed partial class DeploymentConnection(ConnectionMultiplexer multiplexer, ConnectionMultiplexer? sentinels, PromotionWatch watch) : IDisposable
{
    private const int MinPoolThreads = 64;

    public ConnectionMultiplexer Multiplexer => multiplexer;

    public IServer[] Sentinels => sentinels?.GetServers() ?? [];

    /// <param name="reload">Returns options with the current password. Null if the password never changes.</param>
    public static async Task<DeploymentConnection> OpenAsync(ConfigurationOptions options, Func<ConfigurationOptions>? reload = null)
    {
        // StackExchange.Redis blocks threads while it discovers nodes, and the pool adds only one or two a second. With few cores, that prolongs a failover.
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, MinPoolThreads), ports);

        // The connection to the sentinels that the library would open is private, and would keep its first password for ever.
        var sentinelOptions = options.Clone();
        (sentinelOptions.User, sentinelOptions.Password) = (options.SentinelUser, options.SentinelPassword);
        if (reload is not null)
        {
            FollowPassword(options, () => reload().Password);
            FollowPassword(sentinelOptions, () => reload().SentinelPassword);
        }

        var sentinels = options.ServiceName is null ? null : await ConnectionMultiplexer.SentinelConnectAsync(sentinelOptions);
        var watch = new PromotionWatch(TimeProvider.System);
        options.BeforeSocketConnect += watch.Track;
        try
        {
            var multiplexer = sentinels?.GetSentinelMasterConnection(options) ?? await ConnectionMultiplexer.ConnectAsync(options);
            // A single address is a standalone server, or a managed service that fails over behind it.
            if (sentinels is not null || options.EndPoints.Count > 1)
                _ = watch.RunAsync(multiplexer);
            return new(multiplexer, sentinels, watch);
        }
        catch
        {
            watch.Dispose();
            await (sentinels?.DisposeAsync() ?? ValueTask.CompletedTask);
            throw;
        }
    }

    public void Dispose()
    {
        watch.Dispose();
        multiplexer.Dispose();
        sentinels?.Dispose();
    }

    // Redis checks a password only at login, so open connections need nothing.
    private static void FollowPassword(ConfigurationOptions options, Func<string?> read)
    {
        if (options.Password is null || options.Password != read())
            return; // the application logs in its own way
        options.BeforeSocketConnect += (_, _, _) =>
        {
            try
            {
                options.Password = read() ?? options.Password;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidOperationException)
            {
                LogUnreadable((options.LoggerFactory ?? NullLoggerFactory.Instance).CreateLogger<DeploymentConnection>(), e);
            }
        };
    }

    [LoggerMessage(LogLevel.Warning, "Cannot read the Redis password again, so the connection uses the previous one")]
    private static partial void LogUnreadable(ILogger logger, Exception exception);
}
