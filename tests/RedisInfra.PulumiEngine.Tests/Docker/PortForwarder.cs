using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Makes each port that listens on 127.0.0.1 in another network namespace reachable on 127.0.0.1 in this one, as Colima does for its virtual machine.</summary>
internal sealed class PortForwarder : IAsyncDisposable
{
    private const int NetworkNamespace = 0x40000000;

    private readonly int _process;
    private readonly Dictionary<int, TcpListener> _listeners = [];
    private readonly PeriodicTimer _timer = new(TimeSpan.FromMilliseconds(100));
    private readonly Task _watching;

    /// <param name="process">A process in the other namespace.</param>
    public PortForwarder(int process)
    {
        _process = process;
        _watching = Task.Run(WatchAsync);
    }

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _watching;
        foreach (var listener in _listeners.Values)
            listener.Dispose();
    }

    [DllImport("libc", EntryPoint = "setns")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int EnterNamespace(int file, int type);

    private async Task WatchAsync()
    {
        while (await _timer.WaitForNextTickAsync())
        {
            var ports = (from line in await File.ReadAllLinesAsync($"/proc/{_process}/net/tcp")
                         let fields = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                         where fields[3] == "0A" && fields[1].StartsWith("0100007F:", StringComparison.Ordinal) // listens on 127.0.0.1
                         select int.Parse(fields[1][^4..], NumberStyles.HexNumber, CultureInfo.InvariantCulture)).ToHashSet();
            foreach (var closed in _listeners.Keys.Except(ports).ToList())
            {
                _listeners[closed].Dispose();
                _listeners.Remove(closed);
            }

            foreach (var port in ports.Except(_listeners.Keys).ToList())
            {
                var listener = _listeners[port] = new(IPAddress.Loopback, port);
                listener.Start();
                _ = AcceptAsync(listener, port);
            }
        }
    }

    // Disposing the listener ends this with an exception.
    private async Task AcceptAsync(TcpListener listener, int port)
    {
        while (true)
            _ = RelayAsync(await listener.AcceptSocketAsync(), port);
    }

    // A failure on either side closes both.
    private async Task RelayAsync(Socket client, int port)
    {
        await using var outside = new NetworkStream(client, ownsSocket: true);
        using var server = await CreateSocketInsideAsync();
        client.NoDelay = server.NoDelay = true;
        await server.ConnectAsync(IPAddress.Loopback, port);
        await using var inside = new NetworkStream(server);
        await Task.WhenAny(outside.CopyToAsync(inside), inside.CopyToAsync(outside));
    }

    // A socket stays in the namespace in which it was created. The thread that entered that namespace ends here.
    private Task<Socket> CreateSocketInsideAsync() => Task.Factory.StartNew(
        () =>
        {
            using var file = File.OpenHandle($"/proc/{_process}/ns/net");
            Assert.Equal(0, EnterNamespace((int)file.DangerousGetHandle(), NetworkNamespace));
            return new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        },
        CancellationToken.None,
        TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
        TaskScheduler.Default);
}
