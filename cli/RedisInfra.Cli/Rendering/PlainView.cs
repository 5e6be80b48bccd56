using RedisInfra.Cli.Changes;
using RedisInfra.Engine.Core;

namespace RedisInfra.Cli.Rendering;

/// <summary>The progress view for pipes and logs: one line per event.</summary>
internal sealed class PlainView(TextWriter output, TimeProvider time) : ITerminalView
{
    private readonly Lock _writing = new();
    private readonly List<Operation> _running = [];

    /// <summary>The title of the group that the next line of output opens, or null if there is none to open.</summary>
    private string? _pendingGroup;
    private LogProgressView? _progress;

    /// <summary>Whether each step's output is wrapped in a collapsible GitHub Actions group.</summary>
    public bool Folds { get; init; }

    public PlanOutline Outline { get; set; } = PlanOutline.AllResources;

    public async Task<T> WhileAsync<T>(string title, Func<Task<T>> work)
    {
        _pendingGroup = Folds ? title : null;
        _progress = new(Print, time);
        try
        {
            return await _progress.WhileAsync(title, work);
        }
        finally
        {
            // The group opens with the first line of output, so a silent step has no group to close.
            if (Folds && _pendingGroup is null)
                output.WriteLine("::endgroup::");
            _pendingGroup = null;
        }
    }

    public void Progress(string progress) => _progress?.Progress(progress);

    public void Started(Operation operation)
    {
        lock (_writing)
        {
            _running.Add(operation);
            ReportRunning();
        }
    }

    public void Finished(Operation operation, TimeSpan elapsed, bool failed)
    {
        lock (_writing)
        {
            _running.Remove(operation);
            ReportRunning();
        }

        if (failed)
            Print($"failed to {DisplayText.Of(operation.Kind)} {operation.Resource} ({DisplayText.Of(elapsed)})");
        else if (!Outline.IsRoutine(operation))
            Print($"{DisplayText.Done(operation.Kind)} {Outline.LabelOf(operation)} ({DisplayText.Of(elapsed)})");
    }

    public void Print(string line)
    {
        lock (_writing)
        {
            if (_pendingGroup is not null)
                output.WriteLine($"::group::{_pendingGroup}");
            _pendingGroup = null;
            output.WriteLine(line);
        }
    }

    private void ReportRunning() => Progress(string.Join(", ", _running.Select(Outline.ActivityOf).Distinct(StringComparer.Ordinal)));
}
