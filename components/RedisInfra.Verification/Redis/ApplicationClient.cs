using RedisInfra.Client;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Verification;

/// <summary>A StackExchange.Redis client that is set up as an application's would be, with the deployment's connection string and certificates.</summary>
internal sealed class ApplicationClient : IApplicationClient
{
    private readonly DeploymentConnection _connection;
    private readonly ConnectionMultiplexer _multiplexer;

    private ApplicationClient(DeploymentConnection connection) => (_connection, _multiplexer) = (connection, connection.Multiplexer);

    /// <summary>The connect timeout. It is longer than StackExchange.Redis takes to give up when no node replies.</summary>
    private static readonly TimeSpan s_connectTimeout = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan s_refreshTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromMilliseconds(50);

    public static async Task<ApplicationClient> ConnectAsync(RunningDeployment deployment) => new(await OpenAsync(deployment));

    /// <summary>Connects through RedisInfra.Client, as a user's application does.</summary>
    public static async Task<DeploymentConnection> OpenAsync(RunningDeployment deployment)
    {
        try
        {
            return await OpenAsync(deployment, allowance: TimeSpan.Zero);
        }
        catch (RedisConnectionException) when (deployment.Gateway is not null)
        {
            // An application's timeout leaves no time to open a slow tunnel. It is tried first, because drills measure its effect.
            return await OpenAsync(deployment, TunnelAdapter.ConnectAllowance);
        }
    }

    private static async Task<DeploymentConnection> OpenAsync(RunningDeployment deployment, TimeSpan allowance)
    {
        var options = ConfigurationOptions.Parse(deployment.ConnectionString).WithTlsAndTunnelOf(deployment);
        options.ConnectTimeout += (int)allowance.TotalMilliseconds;
        options.CommandMap = CommandMap.Create([.. ClientOptions.DeniedProbes(deployment)], available: false);
        options.ClientName = ConnectedClient.OwnName;
        var connection = await DeploymentConnection.OpenAsync(options).WaitAsync(s_connectTimeout);
        await RedisConnector.RequireConnectedAsync(connection.Multiplexer, options, owner: connection);
        return connection;
    }

    public Task SetAsync(string key, string value, TimeSpan expiry) => _multiplexer.GetDatabase().StringSetAsync(key, value, expiry);

    public Task EvaluateAsync(string script, string key, params string[] arguments) => _multiplexer.GetDatabase()
        .ScriptEvaluateAsync(script, [key], [.. arguments], CommandFlags.DemandMaster | CommandFlags.NoScriptCache);

    public async Task<string?> GetAsync(string key) =>
        await _multiplexer.GetDatabase().StringGetAsync(key, CommandFlags.DemandMaster);

    public Task SetRangeAsync(string key, int offset, string value) => _multiplexer.GetDatabase().StringSetRangeAsync(key, offset, value);

    public async Task<string?> GetRangeAsync(string key, int first, int last) =>
        await _multiplexer.GetDatabase().StringGetRangeAsync(key, first, last, CommandFlags.DemandMaster);

    public Task ExpireAsync(string key, TimeSpan expiry) => _multiplexer.GetDatabase().KeyExpireAsync(key, expiry);

    public Task DeleteAsync(string key) => _multiplexer.GetDatabase().KeyDeleteAsync(key);

    public Task SubscribeAsync(string channel, Action<string?> receive) =>
        _multiplexer.GetSubscriber().SubscribeAsync(ChannelOf(channel), (_, message) => receive(message));

    public Task PublishAsync(string channel, string message) => _multiplexer.GetSubscriber().PublishAsync(ChannelOf(channel), message);

    public int SlotOf(string key) => _multiplexer.HashSlot(key);

    public async Task RefreshAsync()
    {
        try
        {
            // The library does nothing while an earlier search still waits for the failed node.
            await Polling.UntilAsync(() => _multiplexer.ConfigureAsync(), ran => ran, s_refreshTimeout, s_refreshInterval, TimeProvider.System, CancellationToken.None);
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            // The client looks for unreachable nodes again after its next failure.
        }
    }

    public void Dispose() => _connection.Dispose();

    private static RedisChannel ChannelOf(string name) => RedisChannel.Literal(name).WithKeyRouting();
}
