namespace RedisInfra.Verification.Tests;

/// <summary>Tests how a drill's write loop handles successful, failed and blocked writes.</summary>
public sealed class WriteLoopTests
{
    private readonly JumpingTime _time = new();

    [Fact]
    public async Task Every_write_has_a_byte_of_its_own_in_one_key()
    {
        using var client = new FakeClient();
        var writes = await RunAsync(client, writes: 5);
        Assert.All(writes, w => Assert.Equal(WriteOutcome.Acknowledged, w.Outcome));
        Assert.Equal(new string(Write.Mark[0], writes.Count), Assert.Single(client.Keys).Value);
        Assert.Equal(0, client.Refreshes);
    }

    [Fact]
    public async Task A_failed_write_is_followed_by_the_next_without_refreshing_the_client()
    {
        using var client = new FakeClient { OnSet = FailingFirst(new ObjectDisposedException("connection")) };
        var writes = await RunAsync(client, writes: 3);
        Assert.Equal([WriteOutcome.Failed, WriteOutcome.Acknowledged, WriteOutcome.Acknowledged], writes.Take(3).Select(w => w.Outcome));
        Assert.Equal(0, client.Refreshes);
    }

    [Fact]
    public async Task A_blocked_write_does_not_delay_later_writes()
    {
        var held = new TaskCompletionSource();
        var first = true;
        using var client = new FakeClient
        {
            OnSet = _ =>
            {
                var hold = first;
                first = false;
                return hold ? held.Task : Task.CompletedTask;
            },
        };
        using var stop = new CancellationTokenSource();
        var loop = new WriteLoop(client, "key", TimeProvider.System);
        var running = loop.RunAsync(Pace.Pause, stop.Token);
        await Eventually.TrueAsync(() => loop.Log.Snapshot().Count >= 3);
        Assert.DoesNotContain(loop.Log.Snapshot(), w => w.Offset == 0);
        await stop.CancelAsync();
        held.SetResult();
        await running;
        var late = loop.Log.Snapshot().Single(w => w.Offset == 0);
        Assert.Equal(WriteOutcome.Acknowledged, late.Outcome);
        Assert.True(late.Ended > late.Began);
    }

    [Fact]
    public async Task A_write_without_a_reply_times_out()
    {
        using var client = new FakeClient { OnSet = _ => new TaskCompletionSource().Task };
        Assert.Equal(WriteOutcome.TimedOut, (await RunAsync(client, writes: 1))[0].Outcome);
    }

    [Fact]
    public async Task Requests_slow_down_while_too_many_are_unanswered()
    {
        var (replies, sent) = (new TaskCompletionSource(), new List<TimeSpan>());
        using var stop = new CancellationTokenSource();
        Task SendAsync(int number)
        {
            sent.Add(_time.GetElapsedTime(0));
            if (number == Pace.Window + 1)
                replies.SetResult();
            return number == Pace.Window + 2 ? stop.CancelAsync() : replies.Task;
        }

        await Pace.RepeatAsync(SendAsync, Pace.Pause, _time, stop.Token);

        Assert.Equal(
            [.. Enumerable.Repeat(Pace.Pause, Pace.Window - 1), Pace.BlockedPause, Pace.BlockedPause, Pace.Pause],
            sent.Zip(sent.Skip(1), (earlier, later) => later - earlier));
    }

    private static Func<string, Task> FailingFirst(Exception error)
    {
        var failures = 0;
        return _ => failures++ == 0 ? Task.FromException(error) : Task.CompletedTask;
    }

    private async Task<IReadOnlyList<Write>> RunAsync(FakeClient client, int writes)
    {
        using var stop = new CancellationTokenSource();
        var loop = new WriteLoop(client, "key", _time);
        var running = Task.Run(() => loop.RunAsync(Pace.Pause, stop.Token));
        SpinWait.SpinUntil(() => loop.Log.Snapshot().Count >= writes, TimeSpan.FromSeconds(10));
        await stop.CancelAsync();
        await running;
        return loop.Log.Snapshot();
    }
}
