using System.Collections.Immutable;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>A store for a process that runs for months. Each request has a timeout, and a failure reads the credentials again.</summary>
internal sealed class UnattendedStore(IBackupStore opened, Func<Task<IBackupStore>> reopen, DiskReserve reserve, TimeProvider time)
    : IBackupStore
{
    private const double SlowestBytesPerSecond = 50_000;

    private static readonly TimeSpan s_requestTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_reopenPause = TimeSpan.FromSeconds(5);

    /// <summary>A store sends up to 32 MiB of a snapshot before it reads more.</summary>
    private static readonly TimeSpan s_partTimeout = TimeoutFor(32 * 1024 * 1024);

    private volatile IBackupStore _store = opened;
    private long? _reopenedAt;

    public string Address => _store.Address;

    public Task WriteAsync(string name, Stream content, CancellationToken stop) => RunAsync(async timeout =>
    {
        void BeforeWriting(long bytes)
        {
            timeout.CancelAfter(content.CanSeek ? TimeoutFor(bytes) : s_partTimeout);
            if (_store is DirectoryStore && reserve.FindShortage(Address, bytes) is { } shortage)
                throw new BackupException(shortage);
        }

        BeforeWriting(content.CanSeek ? content.Length : 0);
        await _store.WriteAsync(name, content.CanSeek ? content : new WatchedStream(content, BeforeWriting), timeout.Token);
        return true;
    }, stop);

    /// <summary>Downloads the whole file, because a reader of the store's own stream could wait for ever.</summary>
    public Task<Stream> ReadAsync(string name, CancellationToken stop) => RunAsync<Stream>(async timeout =>
    {
        await using var source = await _store.ReadAsync(name, timeout.Token);
        var copy = SpoolFile.Create();
        try
        {
            await new WatchedStream(source, bytes => timeout.CancelAfter(TimeoutFor(bytes))).CopyToAsync(copy, timeout.Token);
            copy.Position = 0;
            return copy;
        }
        catch
        {
            await copy.DisposeAsync();
            throw;
        }
    }, stop);

    public Task<ImmutableArray<string>> ListAsync(string path, CancellationToken stop) =>
        RunAsync(timeout => _store.ListAsync(path, timeout.Token), stop);

    public Task DeleteAsync(string name, CancellationToken stop) => RunAsync(async timeout =>
    {
        await _store.DeleteAsync(name, timeout.Token);
        return true;
    }, stop);

    private static TimeSpan TimeoutFor(long bytes) => s_requestTimeout + TimeSpan.FromSeconds(bytes / SlowestBytesPerSecond);

    private async Task<T> RunAsync<T>(Func<CancellationTokenSource, Task<T>> request, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        using var timeout = new CancellationTokenSource(s_requestTimeout, time);
        await using var onStop = stop.Register(timeout.Cancel);
        try
        {
            return await request(timeout);
        }
        catch (Exception e) when (timeout.IsCancellationRequested || e is OperationCanceledException or TimeoutException)
        {
            stop.ThrowIfCancellationRequested();
            throw new BackupException($"{Address} did not answer", e);
        }
        catch (BackupException)
        {
            await ReopenAsync();
            throw;
        }
        catch (Exception e) when (_store.IsReadFailure(e) || e is AggregateException)
        {
            throw new BackupException($"{Address}: {e.Message}", e);
        }
    }

    // The previous store is not disposed, because other requests may still use it.
    private async Task ReopenAsync()
    {
        if (_store is DirectoryStore || (_reopenedAt is { } last && time.GetElapsedTime(last) < s_reopenPause))
            return;
        _reopenedAt = time.GetTimestamp();
        var store = await reopen();
        if (store.Address != Address)
            throw new BackupException($"{Address} fails, and the backup location is now {store.Address}. Restart the archiver");
        _store = store;
    }

    /// <summary>Reports each mebibyte that is read.</summary>
    private sealed class WatchedStream(Stream source, Action<long> onProgress) : ReadOnlyStream
    {
        private const int StepBytes = 1024 * 1024;

        private long _unreported;

        public override int Read(Span<byte> buffer) => Report(source.Read(buffer));

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            Report(await source.ReadAsync(buffer, cancellationToken));

        public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
            ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

        private int Report(int count)
        {
            _unreported += count;
            if (_unreported >= StepBytes)
            {
                onProgress(_unreported);
                _unreported = 0;
            }

            return count;
        }
    }
}
