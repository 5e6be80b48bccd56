using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>The part of a node's log from one start of its server to the next.</summary>
internal sealed class ServerRun
{
    private static readonly LogPhrase s_lostLink = LogPhrases.LinkLost.Or(LogPhrases.LinkCached);

    private readonly List<LogEntry> _entries = [];

    private ServerRun(RunningNode node, LogEntry? start, ServerRun? previous) => (Node, Start, Previous) = (node, start, previous);

    public RunningNode Node { get; }

    /// <summary>Null if the start is before the lines that were read.</summary>
    public LogEntry? Start { get; }

    public ServerRun? Previous { get; }

    public ServerRun? Next { get; private set; }

    public IReadOnlyList<LogEntry> Entries => _entries;

    /// <summary>The kubelet's report of the container's exit, if any.</summary>
    public LogEntry? Exit => _entries.Find(entry => entry.Exit is not null);

    /// <summary>Whether the server found the files of an earlier server.</summary>
    public bool HasLoadedFiles => _entries
        .TakeWhile(entry => !entry.Says(LogPhrases.ServerReady))
        .Any(entry => entry.Says(LogPhrases.FilesLoaded));

    public static IEnumerable<ServerRun> Split(RunningNode node, IEnumerable<LogLine> log)
    {
        var runs = new List<ServerRun>();
        foreach (var entry in WithoutEarlyWarnings(log.OrderBy(line => line.At).Select(LogEntry.Of)))
        {
            var isFirstTrace = runs.Count == 0 && (entry.IsOfServer || entry.Exit is not null);
            if (entry.IsStart || isFirstTrace)
            {
                var run = new ServerRun(node, entry.IsStart ? entry : null, runs.LastOrDefault());
                run.Previous?.Next = run;
                runs.Add(run);
            }

            runs.LastOrDefault()?._entries.Add(entry);
        }

        return runs;
    }

    /// <summary>Returns why the server ended, or null if the log does not show that it has.</summary>
    public Explanation? ExplainEnd()
    {
        var oomKill = Exit is { Exit.IsOomKill: true } ? Exit : _entries.Find(entry => entry.HasCode("killed"));
        var crash = _entries.Find(entry => entry.Says(LogPhrases.Crash));
        return Explanation.From(EventCause.OomKill, oomKill)
            ?? Explanation.From(EventCause.Crash, crash)
            ?? Explanation.From(EventCause.Rollout, _entries.Find(entry => entry.Says(LogPhrases.CleanExit)))
            ?? Explanation.From(EventCause.Crash, Exit)
            ?? (Next is null ? null : new(EventCause.Crash, "the server ended without logging a shutdown"));
    }

    /// <summary>Lists the first line that the server logged in each new role.</summary>
    public IEnumerable<LogEntry> RoleChanges()
    {
        var lines = new List<LogEntry>();
        foreach (var entry in _entries.Where(entry => entry.IsOfPrimary || entry.IsOfReplica))
        {
            // A replica that is pointed at another primary has none for a moment, and logs the lost link with an M.
            var staysReplica = entry.IsOfReplica && !entry.Says(LogPhrases.TurningIntoReplica);
            while (staysReplica && lines is [.., { IsOfPrimary: true } last] && last.Says(s_lostLink))
                lines.RemoveAt(lines.Count - 1);
            lines.Add(entry);
        }

        return lines.Skip(1).Where((entry, index) => entry.Role != lines[index].Role);
    }

    /// <summary>Returns the last line up to that time that shows the server's role.</summary>
    public LogEntry? LastRoleAt(DateTimeOffset at) => _entries.FindLast(entry => entry.IsOfServer && entry.At <= at);

    // A server may log warnings before it announces its start. They would pass for the lines of an earlier server.
    private static List<LogEntry> WithoutEarlyWarnings(IEnumerable<LogEntry> entries)
    {
        var kept = new List<LogEntry>();
        foreach (var entry in entries)
        {
            while (entry.IsStart && kept is [.., var last] && last.Process == entry.Process)
                kept.RemoveAt(kept.Count - 1);
            kept.Add(entry);
        }

        return kept;
    }
}
