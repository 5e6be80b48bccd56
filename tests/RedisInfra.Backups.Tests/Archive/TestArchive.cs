using System.Collections.Concurrent;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Backups.Tests;

/// <summary>An archiver of the standalone test deployment, with its storage.</summary>
internal sealed class TestArchive : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;

    public TemporaryBackupFolder Folder { get; } = new();

    public ConcurrentQueue<string> Log { get; } = new();

    public SegmentStore Segments => new(Folder.Store, "test", "verify-standalone");

    public static TemporaryServer ServerOf(RunningDeployment deployment) =>
        ShellTemporaryServer.Of(
            deployment with { Rehearsal = $"sh -c {ShellWord.Of(NodeScripts.All[NodeScripts.Rehearsal])} rehearse" },
            TimeProvider.System)!;

    /// <summary>Returns when the archive has a base.</summary>
    public Task StartAsync(RunningDeployment deployment, long spoolBytes = long.MaxValue)
    {
        var archiver = new Archiver("test", () => Task.FromResult(Folder.Store), TimeProvider.System)
        {
            Print = Log.Enqueue,
            Warn = Log.Enqueue,
            Interval = TimeSpan.FromMilliseconds(200),
            SpoolBytes = spoolBytes,
        };
        _running = archiver.RunAsync(deployment, _ => Task.FromResult(deployment), _stopping.Token);
        return UntilArchivedAsync(DateTimeOffset.MinValue);
    }

    /// <summary>Stops the archiver when it has stored all writes so far.</summary>
    public async Task StopAsync()
    {
        await UntilArchivedAsync(TimeProvider.System.GetUtcNow());
        await _stopping.CancelAsync();
        await _running;
    }

    public Task<ReplayedBackup> ReplayAsync(RunningDeployment deployment, RecoveryPoint point) =>
        new ArchiveReplay(Segments, ServerOf(deployment), TimeProvider.System) { Warn = Log.Enqueue }.RunAsync(point, CancellationToken.None);

    /// <summary>Returns the later moment that the archive has reached.</summary>
    public async Task<DateTimeOffset> UntilArchivedAsync(DateTimeOffset moment)
    {
        SegmentName? newest = null;
        async Task<bool> HasPassedAsync()
        {
            newest = await Segments.FindRecentAsync(TimeProvider.System.GetUtcNow(), CancellationToken.None);
            return newest is { LacksBase: false } && newest.Through > moment;
        }

        await Eventually.PollAsync(
            HasPassedAsync, TimeSpan.FromMinutes(2), TimeSpan.FromMilliseconds(100), () => Task.FromResult(string.Join('\n', Log)));
        return newest!.Through;
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
        Folder.Dispose();
    }
}
