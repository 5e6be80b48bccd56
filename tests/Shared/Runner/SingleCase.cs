using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>Runs one test case in this process, with fixtures of its own.</summary>
internal static class SingleCase
{
    public static Task<IReadOnlyList<CaseResult>> RunAsync(IXunitTestCase testCase) => ResultCollector.CollectAsync(testCase, async bus =>
    {
        using var cancellation = new CancellationTokenSource();
        var diagnostics = new NullMessageSink();
        await new XunitTestCollectionRunner(
            testCase.TestMethod.TestClass.TestCollection, [testCase], diagnostics, bus, new DefaultTestCaseOrderer(diagnostics), new ExceptionAggregator(), cancellation).RunAsync();
    });
}
