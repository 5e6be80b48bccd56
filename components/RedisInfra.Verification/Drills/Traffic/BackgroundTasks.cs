namespace RedisInfra.Verification;

/// <summary>Runs tasks in the background until they are stopped.</summary>
internal sealed class BackgroundTasks : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    public BackgroundTasks(IEnumerable<Func<CancellationToken, Task>> tasks) =>
        _running = Task.WhenAll(tasks.Select(StartAsync).ToArray());

    /// <summary>Signals the tasks to stop, and waits for all of them.</summary>
    public async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
    }

    // On the caller's scheduler, so that a simulated clock can make the tasks take turns.
    private Task StartAsync(Func<CancellationToken, Task> task) => Task.Factory
        .StartNew(() => task(_stop.Token), CancellationToken.None, TaskCreationOptions.None, TaskScheduler.Current)
        .Unwrap();
}
