using System.Net.Sockets;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>Backups over a link that breaks in the middle of a snapshot.</summary>
[Collection("deployments")]
[Runs(Needs.Linux)]
public sealed class BrokenTransferTests(TestDeployments deployments) : IDisposable
{
    private const int Keys = 20_000;

    private readonly TemporaryBackupFolder _folder = new();
    private readonly List<string> _warnings = [];

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_broken_transfer_is_repeated_twice_and_no_more()
    {
        var source = await deployments.StandaloneAsync();
        await using (var data = await Data.OfAsync(source))
        {
            await data.EmptyAsync();
            await data.WriteAsync(Keys);
        }

        var failure = await Assert.ThrowsAsync<BackupException>(() => TakeAsync(source, breaks: 3));
        MessageAssert.Contains("its snapshot could not be read", failure.Message);
        Assert.Empty(_folder.Files);

        _warnings.Clear();
        Assert.Equal(Keys, (await TakeAsync(source, breaks: 2)).Keys);
        Assert.Equal(2, _warnings.Count(warning => warning.EndsWith("[transfer-repeated]", StringComparison.Ordinal)));
    }

    public void Dispose() => _folder.Dispose();

    private Task<BackupManifest> TakeAsync(RunningDeployment source, int breaks) =>
        new BackupRun("test", _folder.Store, TimeProvider.System) { Warn = _warnings.Add }
            .TakeAsync(source with { Gateway = new BreakingTunnel(breaks) }, keep: null, CancellationToken.None);

    private sealed class BreakingTunnel(int breaks) : INodeGateway
    {
        private int _breaksLeft = breaks;

        public string Description => "a breaking gateway";

        public async Task<Stream> ConnectAsync(string host, int port, CancellationToken cancellation)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(host, port, cancellation);
            return new BreakingStream(socket, () => Interlocked.Decrement(ref _breaksLeft) >= 0);
        }

        public Task<(string Output, string? Failed)> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation) =>
            throw new NotSupportedException();
    }

    /// <summary>May break after its first 32 kB of synchronous reads, which only a snapshot has.</summary>
    private sealed class BreakingStream(Socket socket, Func<bool> breaks) : NetworkStream(socket, ownsSocket: true)
    {
        private const int PartBytes = 32 * 1024;

        private long _received;
        private bool _hasDecided;

        public override int Read(byte[] buffer, int offset, int count)
        {
            if (_received >= PartBytes && !_hasDecided)
            {
                _hasDecided = true;
                if (breaks())
                    throw new IOException("the tunnel was closed");
            }

            var read = base.Read(buffer, offset, Math.Min(count, PartBytes));
            _received += read;
            return read;
        }
    }
}
