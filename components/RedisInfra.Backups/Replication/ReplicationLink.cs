using RedisInfra.Client;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>One connection on which a node sends its replication stream. It never asks for a snapshot.</summary>
internal sealed class ReplicationLink(RespConnection connection, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan s_acknowledgeInterval = TimeSpan.FromMilliseconds(250);

    public delegate void Receiver(ReadOnlySpan<byte> bytes);

    /// <summary>How long a caller allows for <see cref="LogInAsync"/> and <see cref="ResumeAsync"/> together.</summary>
    public static TimeSpan HandshakeTimeout { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Returns the node's <c>INFO replication</c>.</summary>
    public async Task<InfoReply> LogInAsync(string[] credentials, CancellationToken stop)
    {
        await connection.LogInAsync(credentials, stop);
        return InfoReply.Parse(RespReader.TextOf(await connection.AskAsync(["INFO", "replication"], stop)));
    }

    /// <summary>Asks for the stream after a position, and returns the position from which the node continues.</summary>
    /// <param name="info">The result of <see cref="LogInAsync"/>.</param>
    /// <exception cref="HistoryLostException">The node does not have that stream.</exception>
    public async Task<ReplicationPosition> ResumeAsync(
        NodeAddress node, InfoReply info, ReplicationPosition received, CancellationToken stop)
    {
        var shared = ReplicationResume.SharedPosition(received, info)
            ?? throw new HistoryLostException($"{node} has a new replication history, as after a restart");
        if (!ReplicationResume.HasBacklogFrom(shared, info))
            throw new HistoryLostException($"{node} no longer has the missed writes, because its `repl-backlog-size` is too small");

        await connection.AskAsync(["REPLCONF", "capa", "eof", "capa", "psync2"], stop);
        var reply = RespReader.TextOf(await connection.AskAsync(["PSYNC", shared.History, shared.Offset + 1], stop));
        return reply.Split(' ') is ["CONTINUE", var continued]
            ? shared with { History = continued }
            : throw new HistoryLostException($"{node} refused to resume its replication stream");
    }

    /// <summary>Passes the stream to a receiver on its own thread, and closes the connection at the end.</summary>
    /// <param name="acknowledge">Returns the offset to report to the node, or null to end the link.</param>
    /// <returns>Why the link ended. The receiver is not called after that.</returns>
    /// <exception cref="HistoryLostException">The receiver threw it, or found that the bytes are not RESP.</exception>
    public async Task<Exception> ReceiveAsync(Receiver receiver, Func<long?> acknowledge, TimeSpan longestSilence, CancellationToken stop)
    {
        connection.StallTimeout = longestSilence;
        var receiving = Task.Factory.StartNew(
            () => Receive(receiver), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        try
        {
            while (!receiving.IsCompleted && !stop.IsCancellationRequested && acknowledge() is { } offset)
            {
                await connection.SendAsync(["REPLCONF", "ACK", offset], stop);
                await Task.WhenAny(receiving, Task.Delay(s_acknowledgeInterval, time, stop));
            }
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e))
        {
            // The read fails too, and gives the reason.
        }
        finally
        {
            connection.Dispose();
        }

        return await receiving;
    }

    public void Dispose() => connection.Dispose();

    private Exception Receive(Receiver receiver)
    {
        try
        {
            while (true)
                receiver(connection.ReadBytes().Span);
        }
        catch (RespProtocolException e)
        {
            throw HistoryLostException.NotCommands(e);
        }
        catch (Exception e) when (RedisFailure.IsLinkFailure(e) && e is not HistoryLostException)
        {
            return e;
        }
    }
}
