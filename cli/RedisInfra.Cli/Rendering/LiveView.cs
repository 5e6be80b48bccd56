using RedisInfra.Cli.Changes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.State;
using RedisInfra.Topology;
using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>The progress view for terminals: a live status line, with finished operations printed above it.</summary>
internal sealed class LiveView(IAnsiConsole console, TimeProvider time) : ITerminalView
{
    /// <summary>The most resources that the status line names. More would make it unreadable.</summary>
    private const int MaxNamedResources = 4;
    private static readonly TimeSpan s_tick = TimeSpan.FromMilliseconds(200);

    private readonly Dictionary<ResourceKey, (string Name, long Began)> _running = [];
    private readonly Lock _drawing = new();
    private string _title = "";
    private string _progress = "";
    private long _began;
    private int _done;
    private StatusContext? _status;

    public PlanOutline Outline { get; set; } = PlanOutline.AllResources;

    public async Task<T> WhileAsync<T>(string title, Func<Task<T>> work)
    {
        (_title, _progress, _done, _began) = (title, "", 0, time.GetTimestamp());

        // Spectre's own refresh thread never stops if the work ends before that thread has started.
        return await console.Status().AutoRefresh(false).StartAsync(Markup.Escape(title), async status =>
        {
            _status = status;
            await using var ticking = time.CreateTimer(_ => Tick(status), null, s_tick, s_tick);
            try
            {
                return await work();
            }
            finally
            {
                _status = null;
            }
        });
    }

    public void Progress(string progress)
    {
        lock (_drawing)
            _progress = progress;
    }

    public void Started(Operation operation)
    {
        lock (_drawing)
            _running[operation.Resource] = (Outline.ActivityOf(operation), time.GetTimestamp());
        Draw();
    }

    public void Finished(Operation operation, TimeSpan elapsed, bool failed)
    {
        lock (_drawing)
        {
            _running.Remove(operation.Resource);
            _done++;
        }

        string Timed(string label) => Markup.Escape($"{label} ({DisplayText.Of(elapsed)})");
        if (failed)
            Write($"[red]failed to {DisplayText.Of(operation.Kind)}[/] {Timed(operation.Resource.ToString())}");
        else if (!Outline.IsRoutine(operation))
            Write($"[{DisplayText.Colour(operation.Kind)}]{DisplayText.Done(operation.Kind)}[/] {Timed(Outline.LabelOf(operation))}");
        Draw();
    }

    public void Print(string line) => Write(Markup.Escape(line));

    private void Write(string markup)
    {
        lock (_drawing)
            console.MarkupLine(markup);
    }

    private void Tick(StatusContext status)
    {
        Draw();
        status.Refresh();
    }

    private void Draw()
    {
        lock (_drawing)
        {
            var activities = _running.Values.OrderBy(r => r.Began).DistinctBy(r => r.Name, StringComparer.Ordinal).ToList();
            var oldestFirst = activities.ConvertAll(r => $"{r.Name} {DisplayText.Of(time.GetElapsedTime(r.Began))}");
            var now = _running.Count == 0 ? _progress : $"{_done} done, now {ShortList.Of(oldestFirst, MaxNamedResources)}";
            var text = $"{_title} {DisplayText.Of(time.GetElapsedTime(_began))}{(now.Length == 0 ? "" : ": ")}{now}";
            _status?.Status(Markup.Escape(text));
        }
    }
}
