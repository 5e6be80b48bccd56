using System.Collections.Concurrent;

namespace RedisInfra.DayTwo;

/// <summary>Prints the logs of some nodes in time order. With more than one node, each line starts with its node.</summary>
/// <param name="warn">Gets the reason why a log cannot be read. The other logs are printed all the same.</param>
internal sealed class MergedLog(IReadOnlyList<LogSource> sources, TextWriter output, Action<string> warn, TimeProvider time)
{
    // Followed lines are held this long, so that those of different nodes can be sorted.
    private static readonly TimeSpan s_batchTime = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_firstLineTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_reopenPause = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<(string Node, LogLine Line)> _unprinted = new();
    private readonly int _nameWidth = sources.Max(source => source.Node.Length);

    /// <summary>Prints the logs once. Returns whether all could be read.</summary>
    public async Task<bool> PrintAsync(CancellationToken stop)
    {
        var failures = await Task.WhenAll(
            sources.Select(source => TryReadAsync(source, line => _unprinted.Enqueue((source.Node, line)), stop)));
        Flush();
        foreach (var failure in failures.OfType<string>())
            warn(failure);
        return Array.TrueForAll(failures, failure => failure is null);
    }

    /// <summary>Prints new lines until it is stopped, and then returns true. Returns false if no log can be opened.</summary>
    public async Task<bool> FollowAsync(CancellationToken stop)
    {
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var openings = sources.Select(_ => new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).ToList();
        var readers = Task.WhenAll(sources.Zip(openings, (source, opening) => FollowAsync(source, opening, reading.Token)));
        try
        {
            // The lines of the past must all be there before the first is printed.
            await Task.WhenAny(Task.WhenAll(openings.Select(opening => opening.Task)), Task.Delay(s_firstLineTimeout, time, stop));
            while (!readers.IsCompleted)
            {
                await Task.Delay(s_batchTime, time, stop);
                Flush();
            }

            await readers;
            return false;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return true; // Ctrl-C is the normal way to stop following a log
        }
        finally
        {
            await reading.CancelAsync();
            await readers.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // Docker and Kubernetes end a log when its container exits, so the log is opened again for the next container.
    private async Task FollowAsync(LogSource source, TaskCompletionSource opening, CancellationToken stop)
    {
        DateTimeOffset? newest = null;
        string? lastFailure = null;
        for (var isFirst = true; ; isFirst = false)
        {
            var printedUntil = newest;
            void OnLine(LogLine line)
            {
                if (line.At <= printedUntil)
                    return;
                _unprinted.Enqueue((source.Node, line));
                newest = newest > line.At ? newest : line.At;
                opening.TrySetResult();
            }

            var failure = await TryReadAsync(source, OnLine, stop);
            opening.TrySetResult();
            if (isFirst && newest is null && failure is not null)
            {
                warn(failure);
                return;
            }

            // Pause first, because Ctrl-C also ends the program that reads the log, which is no failure.
            await Task.Delay(s_reopenPause, time, stop);
            if (failure is not null && failure != lastFailure)
                warn(failure);
            lastFailure = failure;
        }
    }

    /// <summary>Returns why the log cannot be read, or null.</summary>
    private static async Task<string?> TryReadAsync(LogSource source, Action<LogLine> onLine, CancellationToken stop)
    {
        try
        {
            await source.ReadAsync(onLine, stop);
            return null;
        }
        catch (CommandException e)
        {
            return e.Message.StartsWith($"{source.Node}: ", StringComparison.Ordinal) ? e.Message : $"{source.Node}: {e.Message}";
        }
    }

    private void Flush()
    {
        var batch = new List<(string Node, LogLine Line)>();
        while (_unprinted.TryDequeue(out var entry))
            batch.Add(entry);
        foreach (var (node, line) in batch.OrderBy(entry => entry.Line.At))
            output.WriteLine(Verification.PrintableText.OfLine(sources.Count == 1 ? line.Text : $"{node.PadRight(_nameWidth)} | {line.Text}"));
        output.Flush();
    }
}
