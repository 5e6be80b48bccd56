using System.Collections.Concurrent;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>Turns xUnit's messages about one test case into results.</summary>
internal sealed class ResultCollector(string caseName) : IMessageBus
{
    private readonly ConcurrentQueue<CaseResult> _results = new();

    /// <summary>Runs a case. One that exceeds its time limit fails and is abandoned, because a thread cannot be stopped.</summary>
    public static async Task<IReadOnlyList<CaseResult>> CollectAsync(ITestCase testCase, Func<IMessageBus, Task> run)
    {
        using var collector = new ResultCollector(testCase.DisplayName);
        try
        {
            var running = Task.Run(() => run(collector), CancellationToken.None);
            await running.WaitAsync(CaseSettings.TimeLimit, TimeProvider.System, CancellationToken.None);
            return [.. collector._results];
        }
        catch (TimeoutException)
        {
            return [.. collector._results, CaseResult.TimedOut(testCase.DisplayName, CaseSettings.TimeLimit)];
        }
    }

    public bool QueueMessage(IMessageSinkMessage message)
    {
        CaseResult? result = message switch
        {
            ITestPassed passed => new(passed.Test.DisplayName, passed.ExecutionTime, passed.Output),
            ITestSkipped skipped => new(skipped.Test.DisplayName, 0, SkipReason: skipped.Reason),
            ITestFailed { Messages: [var text] } failed when text.StartsWith(Requires.SkipMarker, StringComparison.Ordinal) =>
                new(failed.Test.DisplayName, failed.ExecutionTime, SkipReason: text[Requires.SkipMarker.Length..]),
            ITestFailed failed => Failed(new(failed.Test.DisplayName, failed.ExecutionTime, failed.Output), failed),
            IFailureInformation cleanup => Failed(new($"{caseName} (cleanup)", 0), cleanup),
            _ => null,
        };
        if (result is not null)
            _results.Enqueue(result);
        return true;
    }

    public void Dispose()
    {
    }

    private static CaseResult Failed(CaseResult result, IFailureInformation failure) =>
        result with { Failure = ExceptionUtility.CombineMessages(failure), StackTrace = ExceptionUtility.CombineStackTraces(failure) };
}
