using System.Net.Sockets;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>A tunnel to this host that can hold back all replies.</summary>
/// <param name="afterCommand">Runs after each node command. The tunnel stalls until its task completes.</param>
internal sealed class StallingTunnel(Func<string, Task> afterCommand) : INodeGateway
{
    private volatile Task _stall = Task.CompletedTask;

    public string Description => "a test tunnel";

    public async Task<Stream> ConnectAsync(string host, int port, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(host, port, cancellation);
            return new StallingStream(socket, this);
        }
        catch (SocketException e)
        {
            socket.Dispose();
            throw new TunnelException(e.Message, e);
        }
    }

    public async Task<(string Output, string? Failed)> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation)
    {
        var failure = await new ShellCommands(TimeProvider.System).RunAsync(command, timeout, cancellation);
        _stall = Task.WhenAll(_stall, afterCommand(command));
        return ("", failure);
    }

    private sealed class StallingStream(Socket socket, StallingTunnel tunnel) : NetworkStream(socket, ownsSocket: true)
    {
        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var count = await base.ReadAsync(buffer, cancellationToken);
            await tunnel._stall;
            return count;
        }

        public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
            ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();
    }
}
