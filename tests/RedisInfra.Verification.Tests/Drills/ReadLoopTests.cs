namespace RedisInfra.Verification.Tests;

/// <summary>Tests how a drill's read loop detects stale reads.</summary>
public sealed class ReadLoopTests
{
    [Fact]
    public async Task A_read_that_does_not_see_what_was_acknowledged_is_stale()
    {
        using var client = new FakeClient();
        var log = new WriteLog("key", TimeProvider.System);
        var loop = new ReadLoop(client, log, TimeProvider.System);
        using var stop = new CancellationTokenSource();
        var running = loop.RunAsync(Pace.Pause, stop.Token);
        Assert.Empty(loop.Snapshot());

        log.Add(offset: 0, WriteOutcome.Acknowledged, began: 0);
        await Eventually.TrueAsync(() => loop.Snapshot().Any(r => r is { Answered: true, Stale: true }));

        await client.SetRangeAsync("key", offset: 1, Write.Mark);
        log.Add(offset: 1, WriteOutcome.Acknowledged, began: 0);
        await Eventually.TrueAsync(() => loop.Snapshot() is [.., { Answered: true, Stale: false }]);
        await stop.CancelAsync();
        await running;
    }
}
