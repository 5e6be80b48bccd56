using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;

namespace RedisInfra.Verification.Tests;

/// <summary>A running application whose parts each print a line "PART NUMBER" for every number that they handle.</summary>
internal sealed class ClientProgram : IDisposable
{
    private readonly Process _process;
    private readonly ConcurrentDictionary<string, long> _highest;
    private readonly ConcurrentQueue<string> _errors = new();

    public ClientProgram(string[] command, IReadOnlyDictionary<string, string> environment, params string[] parts)
    {
        _highest = new(parts.Select(part => KeyValuePair.Create(part, 0L)), StringComparer.Ordinal);
        _process = ChildProcess.Start(command, environment, Path.Combine(AppContext.BaseDirectory, "Real", "Clients"));
        _process.OutputDataReceived += (_, line) =>
        {
            if (line.Data?.Split(' ') is [var part, var number] && _highest.TryGetValue(part, out var highest))
                _highest[part] = Math.Max(highest, long.Parse(number, CultureInfo.InvariantCulture));
        };
        _process.ErrorDataReceived += (_, line) => _errors.Enqueue(line.Data ?? "");
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>The lines of standard error so far.</summary>
    public IReadOnlyCollection<string> Errors => _errors;

    public long HighestOf(string part) => _highest[part];

    public Task WaitUntilWritingAsync() => Eventually.Equal(true, () => _highest["writes"] > 5, story: () => $"\n{string.Join('\n', _errors.TakeLast(30))}");

    /// <summary>Waits until every part has handled a higher number.</summary>
    public Task WaitUntilPastAsync(long number, string after) => Eventually.Equal(
        "",
        () => string.Join(' ', _highest.Where(part => part.Value <= number).Select(part => part.Key)),
        story: () => $" These parts of {_process.StartInfo.ArgumentList[^1]} stalled after {after}:\n{string.Join('\n', _errors.TakeLast(30))}");

    public void Dispose()
    {
        _process.Kill(entireProcessTree: true);
        _process.Dispose();
    }
}
