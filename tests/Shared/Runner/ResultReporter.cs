using Xunit.Abstractions;
using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>Reports results to the test runner, and to the file from which ./test takes its totals and durations.</summary>
internal static class ResultReporter
{
    private static readonly Lock s_writing = new();

    public static RunSummary Report(IXunitTestCase testCase, IReadOnlyList<CaseResult> results, IMessageBus bus)
    {
        var summary = new RunSummary
        {
            Total = results.Count,
            Failed = results.Count(r => r.Failure is not null),
            Skipped = results.Count(r => r.SkipReason is not null),
            Time = results.Sum(r => r.Seconds),
        };
        bus.QueueMessage(new TestCaseStarting(testCase));
        foreach (var result in results)
        {
            var test = new XunitTest(testCase, result.Name);
            (string Status, IMessageSinkMessage Message) outcome = result switch
            {
                { Failure: { } failure } => ("failed", FailureMessage(test, result, failure)),
                { SkipReason: { } reason } => ("skipped", new TestSkipped(test, reason)),
                _ => ("passed", new TestPassed(test, result.Seconds, result.Output)),
            };
            bus.QueueMessage(new TestStarting(test));
            bus.QueueMessage(outcome.Message);
            bus.QueueMessage(new TestFinished(test, result.Seconds, result.Output));
            var seconds = FormattableString.Invariant($"{result.Seconds:0.00}");
            Record(outcome.Status, seconds, testCase.MethodName(), result.Name, result.Failure ?? result.SkipReason ?? "");
        }

        bus.QueueMessage(new TestCaseFinished(testCase, summary.Time, summary.Total, summary.Failed, summary.Skipped));
        return summary;
    }

    private static TestFailed FailureMessage(XunitTest test, CaseResult result, string failure) =>
        new(test, result.Seconds, result.Output, [typeof(XunitException).FullName], [failure], [result.StackTrace], [-1]);

    private static void Record(params string[] columns)
    {
        if (TestRun.ResultsFile is not { } file)
            return;
        lock (s_writing)
            File.AppendAllLines(file, [string.Join('\t', columns.Select(c => c.ReplaceLineEndings(" ").Replace('\t', ' ')))]);
    }
}
