namespace RedisInfra.Operations;

/// <summary>Shows the progress of each step as lines of a log.</summary>
internal sealed class LogProgressView(Action<string> print, TimeProvider time) : IProgressView
{
    private volatile ProgressLog? _step;

    /// <summary>If set, it replaces each step's title.</summary>
    public string? Title { get; init; }

    public async Task<T> WhileAsync<T>(string title, Func<Task<T>> work)
    {
        await using var step = new ProgressLog(Title ?? title, print, time);
        _step = step;
        return await work();
    }

    public void Progress(string progress) => _step?.Report(progress);
}
