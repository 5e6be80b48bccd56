using Xunit.Abstractions;
using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>Runs ordinary tests as xUnit does, then the isolated and independent cases from a queue, then the timing-sensitive ones.</summary>
internal sealed class AssemblyRunner(
    ITestAssembly assembly, IEnumerable<IXunitTestCase> cases, IMessageSink diagnostics, IMessageSink execution, ITestFrameworkExecutionOptions options)
    : XunitTestAssemblyRunner(assembly, cases, diagnostics, execution, options)
{
    /// <summary>Set by ./test, which runs the timing-sensitive tests of all projects after everything else.</summary>
    private static readonly string? s_group = Environment.GetEnvironmentVariable("REDISINFRA_TEST_GROUP");

    protected override async Task<RunSummary> RunTestCollectionsAsync(IMessageBus messageBus, CancellationTokenSource cancellationTokenSource)
    {
        var byTiming = TestCases.ToLookup(c => c.Has<TimingSensitiveAttribute>());
        var serial = s_group is "parallel" ? [] : byTiming[true];
        var queued = (s_group is "serial" ? [] : byTiming[false]).ToLookup(c => c.Has<IsolatedAttribute>() || c.Has<IndependentAttribute>());

        TestCases = queued[false];
        var summary = await base.RunTestCollectionsAsync(messageBus, cancellationTokenSource);

        async Task RunAlone(IXunitTestCase testCase)
        {
            if (cancellationTokenSource.IsCancellationRequested)
                return;
            var results = testCase.Has<IsolatedAttribute>() && testCase.SkipReason is null
                ? await IsolatedCase.RunAsync(testCase)
                : await SingleCase.RunAsync(testCase);
            lock (summary)
                summary.Aggregate(ResultReporter.Report(testCase, results, messageBus));
        }

        var sharesPorts = queued[true].ToLookup(c => c.Has<IsolatedAttribute>() && !IsolatedCase.HasNamespaces);
        await CaseQueue.RunAsync(sharesPorts[false], RunAlone);
        foreach (var testCase in sharesPorts[true].Concat(serial))
            await RunAlone(testCase);
        return summary;
    }

    protected override Task<RunSummary> RunTestCollectionAsync(
        IMessageBus messageBus, ITestCollection testCollection, IEnumerable<IXunitTestCase> testCases, CancellationTokenSource cancellationTokenSource) =>
        base.RunTestCollectionAsync(messageBus, testCollection, [.. testCases.Select(c => new TimeLimitedCase(c))], cancellationTokenSource);
}
