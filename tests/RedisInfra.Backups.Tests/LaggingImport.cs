using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Backups.Tests;

/// <summary>A live import that halts after its initial copy until it is resumed, and that never takes its source for quiet.</summary>
internal sealed class LaggingImport : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly ManualResetEventSlim _resumed = new();
    private readonly TaskCompletionSource _copied = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<string> _lines = [];

    private LaggingImport(ImportSource source, RunningDeployment target)
    {
        var stopped = new PartlyFakeTime { Stopwatch = new FakeTimeProvider() };
        var run = new ImportRun(target, stopped) { Report = _lines.Enqueue, Progress = _lines.Enqueue };
        Running = run.FromServerAsync(source, empties: true, _ => { }, _stop.Token, Halt);
    }

    public Task Running { get; }

    public string Output => string.Join('\n', _lines) + Running.Exception;

    public static async Task<LaggingImport> StartAsync(ImportSource source, RunningDeployment target)
    {
        var import = new LaggingImport(source, target);
        await await Task.WhenAny(import._copied.Task, import.Running);
        return import;
    }

    public void Resume() => _resumed.Set();

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        _stop.Dispose();
        _resumed.Dispose();
    }

    private void Halt()
    {
        _copied.SetResult();
        _resumed.Wait(_stop.Token);
    }
}
