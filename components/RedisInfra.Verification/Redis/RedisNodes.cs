using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Security.Authentication;
using RedisInfra.Client;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Verification;

/// <summary>Sends commands to a deployment's nodes. It keeps one connection per node and login, opened on first use and again after a failure.</summary>
internal sealed class RedisNodes(RunningDeployment deployment, TimeProvider time) : IRedisNodes, IDisposable
{
    private static readonly TimeSpan s_initialTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_maxTimeout = TimeSpan.FromSeconds(16);

    // The first connection gets a longer timeout, because it also JIT-compiles StackExchange.Redis, which takes seconds on a busy machine.
    private static volatile bool s_hasConnected;

    // The timeout of each node. It doubles after a timeout, because the node's host may only be slow.
    private readonly ConcurrentDictionary<string, TimeSpan> _timeouts = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string Node, Login Login), Lazy<Task<NodeConnection>>> _connections = new();

    public Task<string> TextAsync(RunningNode node, Login login, params string[] command) =>
        AskAsync(node, login, command, r => (string?)r ?? "");

    public Task<string[]> ListAsync(RunningNode node, Login login, params string[] command) =>
        AskAsync(node, login, command, Texts);

    public Task<string[][]> TableAsync(RunningNode node, Login login, params string[] command) =>
        AskAsync(node, login, command, r => ((RedisResult[]?)r ?? []).Select(Texts).ToArray());

    /// <summary>Runs a command as operator, for a reply that is nested or binary.</summary>
    public Task<RedisResult> ReplyAsync(RunningNode node, params string[] command) =>
        AskAsync(node, Login.Operator, command, reply => reply);

    public async Task<string> SendUnauthenticatedAsync(RunningNode node, string line)
    {
        var nodeTimeout = TimeoutFor(node);
        try
        {
            using var connection = await ConnectAsync(node, nodeTimeout);
            return await connection.AskAsync(line.Split(' ')).WaitAsync(nodeTimeout, time);
        }
        catch (Exception e) when (IsNetworkFailure(e))
        {
            if (RedisFailure.IsTimedOut(e))
                DoubleTimeoutFor(node);
            throw Unreachable(node, e);
        }
    }

    public Task<IRawConnection> DialAsync(RunningNode node, TimeSpan timeout) =>
        LogInAsync(node, deployment.AuthArguments, timeout);

    public Task<IRawConnection> LogInAsync(RunningNode node, string user, string password) =>
        LogInAsync(node, [user, password], TimeoutFor(node));

    private async Task<IRawConnection> LogInAsync(RunningNode node, string[] credentials, TimeSpan timeout)
    {
        RespConnection? connection = null;
        try
        {
            connection = new(await OpenAsync(node, timeout, deployment.Tls));
            await connection.LogInAsync(credentials, CancellationToken.None).WaitAsync(timeout, time);
            return new RawConnection(connection);
        }
        catch (Exception e) when (IsNetworkFailure(e))
        {
            connection?.Dispose();
            throw e is RefusedException ? new RedisNodeException(node.Name, $"-{e.Message}", refused: true) : Unreachable(node, e);
        }
    }

    /// <summary>Streams an RDB snapshot from the node, as a replica would receive it.</summary>
    public async Task<SnapshotStream> SnapshotAsync(RunningNode node, CancellationToken stop)
    {
        try
        {
            var connection = await OpenAsync(node, TimeoutFor(node), deployment.Tls);
            return await SnapshotStream.OpenAsync(connection, OperatorCredentials, stop);
        }
        catch (Exception e) when (IsNetworkFailure(e))
        {
            throw Unreachable(node, e);
        }
    }

    /// <summary>The arguments to <c>AUTH</c> for <see cref="Login.Operator"/>. Empty if auth is off.</summary>
    public string[] OperatorCredentials => deployment.OperatorAuthArguments;

    /// <summary>Opens a connection that is not yet authenticated, for a caller that speaks the protocol itself.</summary>
    public async Task<Stream> OpenStreamAsync(RunningNode node)
    {
        try
        {
            return await OpenAsync(node, TimeoutFor(node), deployment.Tls);
        }
        catch (Exception e) when (IsNetworkFailure(e))
        {
            throw Unreachable(node, e);
        }
    }

    public async Task<string?> PingWithoutTlsAsync(RunningNode node)
    {
        var nodeTimeout = TimeoutFor(node);
        var isOpen = false;
        try
        {
            using var connection = new RawConnection(await OpenAsync(node, nodeTimeout, encrypted: false));
            isOpen = true;
            return await connection.AskAsync("PING").WaitAsync(nodeTimeout, time) is ['+' or '-', ..] answer ? answer : null;
        }
        catch (IOException) when (isOpen)
        {
            return null;
        }
        catch (Exception e) when (IsNetworkFailure(e))
        {
            throw Unreachable(node, e);
        }
    }

    public async Task<DateTimeOffset> ReadCertificateExpiryAsync(RunningNode node)
    {
        var served = "";
        var encryption = RawConnectionFactory.EncryptionFor(deployment, node);
        encryption.RemoteCertificateValidationCallback = (_, _, chain, errors) =>
        {
            served = string.Concat(chain?.ChainElements.Select(element => element.Certificate.ExportCertificatePem() + "\n") ?? []);
            return TrustedAuthorities.Demand(chain, errors);
        };
        try
        {
            using var timeout = new CancellationTokenSource(TimeoutFor(node) + ConnectAllowance, time);
            var plain = await RawConnectionFactory.OpenAsync(deployment, node, encrypted: false, timeout.Token);
            await using var stream = await RawConnectionFactory.EncryptAsync(plain, encryption, timeout.Token);
            return RunningCertificates.EndOf(served + deployment.Certificates?.Authority)!.Value;
        }
        catch (Exception e) when (IsNetworkFailure(e))
        {
            throw Unreachable(node, e);
        }
    }

    private async Task<RawConnection> ConnectAsync(RunningNode node, TimeSpan nodeTimeout) =>
        new(await OpenAsync(node, nodeTimeout, deployment.Tls));

    private async Task<Stream> OpenAsync(RunningNode node, TimeSpan nodeTimeout, bool encrypted)
    {
        using var timeout = new CancellationTokenSource(nodeTimeout + ConnectAllowance, time);
        return await RawConnectionFactory.OpenAsync(deployment, node, encrypted, timeout.Token);
    }

    private static bool IsNetworkFailure(Exception e) =>
        e is SocketException or IOException or AuthenticationException or OperationCanceledException or TimeoutException;

    private TimeSpan ConnectAllowance => deployment.Gateway is null ? TimeSpan.Zero : TunnelAdapter.ConnectAllowance;

    private TimeSpan TimeoutFor(RunningNode node) => _timeouts.GetValueOrDefault(node.Name, s_initialTimeout);

    private void DoubleTimeoutFor(RunningNode node) =>
        _timeouts[node.Name] = TimeSpan.FromTicks(Math.Min(2 * TimeoutFor(node).Ticks, s_maxTimeout.Ticks));

    public void Dispose()
    {
        foreach (var (key, opening) in _connections)
            Forget(key, opening);
    }

    private async Task<T> AskAsync<T>(RunningNode node, Login login, string[] command, Func<RedisResult, T> read)
    {
        var key = (node.Name, login);
        var (nodeTimeout, began) = (TimeoutFor(node), time.GetTimestamp());
        var connectTimeout = (s_hasConnected ? nodeTimeout : 3 * nodeTimeout) + ConnectAllowance;
        var opening = _connections.GetOrAdd(key, _ => new(() => NodeConnection.OpenAsync(node, deployment, login, connectTimeout)));
        try
        {
            // StackExchange.Redis has its own timeouts, but has been seen to hang while connecting.
            var connection = await opening.Value.WaitAsync(3 * connectTimeout, time);
            s_hasConnected = true;
            return read(await connection.ExecuteAsync(command).WaitAsync(nodeTimeout, time));
        }
        catch (RedisServerException e)
        {
            throw new RedisNodeException(node.Name, e.Message, refused: true, e);
        }
        catch (Exception e) when (RedisFailure.Is(e))
        {
            Forget(key, opening);
            if (time.GetElapsedTime(began) >= nodeTimeout)
                DoubleTimeoutFor(node);
            throw Unreachable(node, e);
        }
    }

    // A nested list, as in FUNCTION LIST, becomes an empty string.
    private static string[] Texts(RedisResult reply)
    {
        if (reply.Resp2Type != ResultType.Array)
            return [.. ((string?[]?)reply ?? []).Select(text => text ?? "")];
        var items = (RedisResult[]?)reply ?? [];
        return [.. items.Select(item => item.Resp2Type == ResultType.Array ? "" : (string?)item ?? "")];
    }

    private static RedisNodeException Unreachable(RunningNode node, Exception e) =>
        new(node.Name, $"{node.Address} can't be reached ({RedisFailure.ReasonOf(e)}) [unreachable]", refused: false, e);

    /// <summary>Closes and removes only this connection, because another caller may already have opened its replacement.</summary>
    private void Forget((string, Login) key, Lazy<Task<NodeConnection>> opening)
    {
        if (_connections.TryRemove(KeyValuePair.Create(key, opening)) && opening.IsValueCreated)
        {
            // Do not wait: closing blocks on StackExchange.Redis's threads, and the connection may still be opening.
            _ = opening.Value.ContinueWith(
                t => t.Result.DisposeAsync().AsTask(), CancellationToken.None, TaskContinuationOptions.OnlyOnRanToCompletion, TaskScheduler.Default);
        }
    }
}
