namespace RedisInfra.DayTwo;

/// <summary>Reads each line of a pod's log once. It polls, because a followed log would hang when this machine sleeps or changes its network.</summary>
internal sealed class JobLogTail(JobLog log, string pod)
{
    private const int RecentLines = 20;

    /// <summary>The last line that was returned, which its timestamp makes unique.</summary>
    private string? _last;

    /// <exception cref="CommandException">The log cannot be read. A later call returns the lines that this one missed.</exception>
    public async Task<IReadOnlyList<string>> ReadNewLinesAsync(CancellationToken stop)
    {
        var lines = await log.ReadDatedAsync(pod, RecentLines, stop);
        var mayHaveGap = lines.Length >= RecentLines && Array.IndexOf(lines, _last) < 0;
        if (mayHaveGap)
            lines = await log.ReadDatedAsync(pod, lastLines: null, stop);
        var added = lines[(Array.IndexOf(lines, _last) + 1)..];
        _last = lines.LastOrDefault() ?? _last;
        return [.. added.Select(line => line[(line.IndexOf(' ', StringComparison.Ordinal) + 1)..])];
    }
}
