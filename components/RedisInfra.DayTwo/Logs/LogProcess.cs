using System.ComponentModel;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Runs a program that prints a node's log, such as <c>tail</c> or <c>docker logs</c>.</summary>
internal static class LogProcess
{
    /// <exception cref="CommandException">The program cannot be started, or fails.</exception>
    public static async Task ReadAsync(string node, ProcessRequest request, Action<LogLine> onLine, CancellationToken stop)
    {
        var clock = new LogClock(LogClock.MachineZone);
        var turn = new Lock();
        var complaints = new List<string>();
        void Report(string line)
        {
            lock (turn)
                onLine(clock.Read(line));
        }

        // Docker prints the scripts' lines on standard error, where its own errors also go.
        void ReportOrKeep(string line)
        {
            if (LogClock.HasTime(line))
                Report(line);
            else
                complaints.Add(line);
        }

        try
        {
            using var process = ProcessRunner.Start(request, redirects: true);
            process.StandardInput.Close();
            try
            {
                await Task.WhenAll(
                    ReadLinesAsync(process.StandardOutput, Report, stop),
                    ReadLinesAsync(process.StandardError, ReportOrKeep, stop));
                await process.WaitForExitAsync(stop);
            }
            catch (OperationCanceledException)
            {
                process.Kill(entireProcessTree: true);
                throw;
            }

            if (process.ExitCode != 0)
                throw Unreadable(node, complaints.LastOrDefault($"the command exited with {process.ExitCode}"));
            complaints.ForEach(Report);
        }
        catch (Win32Exception e)
        {
            throw Unreadable(node, e.Message);
        }
    }

    private static async Task ReadLinesAsync(StreamReader reader, Action<string> onLine, CancellationToken stop)
    {
        while (await reader.ReadLineAsync(stop) is { } line)
            onLine(line);
    }

    private static CommandException Unreadable(string node, string reason) =>
        CommandException.Failed("log-unreadable", $"{node}: its log cannot be read: {reason}");
}
