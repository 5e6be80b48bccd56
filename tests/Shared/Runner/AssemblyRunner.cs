using Xunit.Abstractions;
using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>Runs ordinary tests as xUnit does, then the cases that may overlap, then those that must run alone.</summary>
internal sealed class AssemblyRunner(
    ITestAssembly assembly, IEnumerable<IXunitTestCase> cases, IMessageSink diagnostics, IMessageSink execution, ITestFrameworkExecutionOptions options)
    : XunitTestAssemblyRunner(assembly, cases, diagnostics, execution, options)
{
    /// <summary>Set by ./test, which runs the tests that need a quiet machine apart from those of all projects. Empty for all cases.</summary>
    private static readonly string? s_group = Environment.GetEnvironmentVariable("REDISINFRA_TEST_GROUP");

    protected override async Task<RunSummary> RunTestCollectionsAsync(IMessageBus messageBus, CancellationTokenSource cancellationTokenSource)
    {
        var summary = new RunSummary();
        var runnable = new List<IXunitTestCase>();
        foreach (var testCase in TestCases.Where(IsInGroup))
        {
            if (testCase.ResultWithoutRunning() is { } result)
                summary.Aggregate(ResultReporter.Report(testCase, [result], messageBus));
            else
                runnable.Add(testCase);
        }

        TestCases = runnable.FindAll(c => !RunsAlone(c) && !TakesSlot(c));
        summary.Aggregate(await base.RunTestCollectionsAsync(messageBus, cancellationTokenSource));

        async Task RunCaseAsync(IXunitTestCase testCase)
        {
            if (cancellationTokenSource.IsCancellationRequested)
                return;
            var results = testCase.HasNeed(Needs.Isolation)
                ? await IsolatedCase.RunAsync(testCase)
                : await SingleCase.RunAsync(testCase);
            lock (summary)
                summary.Aggregate(ResultReporter.Report(testCase, results, messageBus));
        }

        await Slots.RunAsync(runnable.FindAll(TakesSlot), RunCaseAsync);
        foreach (var testCase in runnable.FindAll(RunsAlone))
            await RunCaseAsync(testCase);
        return summary;
    }

    protected override Task<RunSummary> RunTestCollectionAsync(
        IMessageBus messageBus,
        ITestCollection testCollection,
        IEnumerable<IXunitTestCase> testCases,
        CancellationTokenSource cancellationTokenSource) =>
        base.RunTestCollectionAsync(messageBus, testCollection, [.. testCases.Select(c => new TimeLimitedCase(c))], cancellationTokenSource);

    private static bool IsInGroup(IXunitTestCase testCase) => string.IsNullOrEmpty(s_group) || s_group == GroupOf(testCase);

    private static string GroupOf(IXunitTestCase testCase)
    {
        if (testCase.HasNeed(Needs.QuietMachine))
            return "alone";
        return testCase.HasNeed(Needs.OnlyCpu) && TestRun.Includes(Tier.Ci) ? "idle" : "together";
    }

    private static bool TakesSlot(IXunitTestCase testCase) =>
        !RunsAlone(testCase) && (testCase.HasNeed(Needs.Isolation) || testCase.RunsInParallel());

    private static bool RunsAlone(IXunitTestCase testCase)
    {
        var usesMachinePorts = testCase.HasNeed(Needs.Isolation) && !IsolatedCase.HasNamespaces;
        var mustNotBorrowSlots = s_group is "idle";
        return usesMachinePorts || mustNotBorrowSlots || testCase.HasNeed(Needs.QuietMachine);
    }
}
