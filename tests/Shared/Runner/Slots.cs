namespace RedisInfra.Tests.Runner;

/// <summary>
/// Runs cases within the fixed number of slots that build/slots.sh shares among all jobs. As with make's jobserver, this
/// process owns one slot, and borrows each further one by reading a byte from a named pipe.
/// </summary>
internal static class Slots
{
    private static readonly string? s_pipe =
        TestRun.ResultsFile is { } file ? Path.Combine(Path.GetDirectoryName(file)!, "slots") : null;

    /// <summary>Stands in for the pipe under a plain <c>dotnet test</c>.</summary>
    private static readonly SemaphoreSlim s_local = new(Environment.ProcessorCount);

    public static async Task RunAsync<T>(IEnumerable<T> cases, Func<T, Task> run)
    {
        var waiting = new Queue<T>(cases);
        var started = new List<Task>();
        Task? StartNext(Action whenEnded)
        {
            lock (waiting)
            {
                if (!waiting.TryDequeue(out var next))
                    return null;
                started.Add(Task.Run(() => RunThenAsync(run(next), whenEnded), CancellationToken.None));
                return started[^1];
            }
        }

        void BorrowUntilNoneWaits()
        {
            Take();
            while (StartNext(GiveBack) is not null)
                Take();
            GiveBack();
        }

        // Cases that block on sockets and processes must not hold up each other's continuations.
        ThreadPool.SetMinThreads(12 * Environment.ProcessorCount, Environment.ProcessorCount);
        // A read from a pipe cannot be cancelled, so this thread may outlast the cases.
        if (waiting.Count > 1)
            new Thread(BorrowUntilNoneWaits) { IsBackground = true }.Start();
        while (StartNext(() => { }) is { } inOwnSlot)
            await inOwnSlot;
        await Task.WhenAll(started);
    }

    private static async Task RunThenAsync(Task running, Action whenEnded)
    {
        try
        {
            await running;
        }
        finally
        {
            whenEnded();
        }
    }

    private static void Take()
    {
        using var pipe = OpenPipe();
        if (pipe is null)
            s_local.Wait(CancellationToken.None);
        else
            pipe.ReadExactly(new byte[1]);
    }

    private static void GiveBack()
    {
        using var pipe = OpenPipe();
        if (pipe is null)
            s_local.Release();
        else
            pipe.Write("\n"u8);
    }

    // Without a buffer, which would take every free slot.
    private static FileStream? OpenPipe() =>
        s_pipe is null ? null : new(s_pipe, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite, bufferSize: 0);
}
