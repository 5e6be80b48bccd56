using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace RedisInfra.Backups;

/// <summary>Serves the archive's lag to Prometheus. Every request gets the same answer.</summary>
internal sealed class ArchiveMetrics(string stack, string deployment, TimeProvider time)
{
    private const string Name = "redisinfra_archive_unarchived_seconds";

    private static readonly TimeSpan s_requestTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_retryPause = TimeSpan.FromSeconds(10);

    /// <summary>The newest stored segment; null if the running chain cannot be restored.</summary>
    public SegmentName? Restorable { get; set; }

    /// <summary>Runs until it is cancelled. A port that is in use does not stop the archiver.</summary>
    public async Task ServeAsync(IPEndPoint address, ArchiverLog log, CancellationToken stop)
    {
        while (true)
        {
            try
            {
                using var listener = address.Address.Equals(IPAddress.Any) ? TcpListener.Create(address.Port) : new(address);
                listener.Start();
                while (true)
                {
                    using var client = await listener.AcceptTcpClientAsync(stop);
                    await AnswerAsync(client, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }
            }
            catch (SocketException e)
            {
                log.Warn("metrics", $"backup.metricsPort: cannot listen on {address}: {e.Message}");
                await Task.Delay(s_retryPause, time, stop);
            }
        }
    }

    public string Describe()
    {
        var seconds = Restorable is { } segment
            ? Math.Max(0, (time.GetUtcNow() - segment.Through).TotalSeconds).ToString("0.0", CultureInfo.InvariantCulture)
            : "+Inf";
        return $"# HELP {Name} The seconds of writes that a disaster would lose.\n# TYPE {Name} gauge\n"
            + $"{Name}{{stack=\"{stack}\",deployment=\"{deployment}\"}} {seconds}\n";
    }

    private async Task AnswerAsync(TcpClient client, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(s_requestTimeout, time);
        await using var onStop = stop.Register(timeout.Cancel);
        var (stream, request, length) = (client.GetStream(), new byte[16 * 1024], 0);
        while (request.AsSpan(0, length).IndexOf("\r\n\r\n"u8) < 0 && length < request.Length)
            length += await stream.ReadAtLeastAsync(request.AsMemory(length), minimumBytes: 1, cancellationToken: timeout.Token);
        const string Head = "HTTP/1.1 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\nConnection: close\r\n\r\n";
        await stream.WriteAsync(Encoding.UTF8.GetBytes(Head + Describe()), timeout.Token);
    }
}
