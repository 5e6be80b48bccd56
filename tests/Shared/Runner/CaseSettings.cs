using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>Reads the attributes that decide whether and how a test case runs.</summary>
internal static class CaseSettings
{
    /// <summary>The time after which a case fails as hung.</summary>
    public static TimeSpan TimeLimit { get; } = TimeSpan.FromMinutes(TestRun.Tier switch
    {
        Tier.Everyday => 5,
        Tier.Ci => 30,
        _ => 60,
    });

    public static bool HasNeed(this ITestCase testCase, string need) =>
        testCase.Attributes().Any(runs => runs.Needs.Contains(need, StringComparer.Ordinal));

    public static bool RunsInParallel(this ITestCase testCase) =>
        testCase.Attributes().Any(runs => runs.InParallel) && !testCase.HasClassFixture();

    /// <summary>Returns the result of a case that will not run, or null if it runs.</summary>
    public static CaseResult? ResultWithoutRunning(this ITestCase testCase)
    {
        var result = new CaseResult(testCase.DisplayName, 0);
        var tier = testCase.Attributes().Select(runs => runs.Tier).DefaultIfEmpty().Max();
        if ((testCase.SkipReason ?? TestRun.WhyExcluded(tier)) is { } reason)
            return result with { SkipReason = reason };

        var needs = testCase.Attributes().SelectMany(runs => runs.Needs).ToList();
        if (needs.Find(need => !Prerequisites.IsPossible(need)) is { } impossible)
            return result with { SkipReason = $"cannot run on this system: needs {impossible}" };
        if (needs.Find(need => !Prerequisites.IsMet(need)) is not { } missing)
            return null;
        return TestRun.IsStrict
            ? result with { Failure = $"CI must run this test, but it needs {missing}" }
            : result with { SkipReason = $"needs {missing}" };
    }

    /// <summary>The class and method, which all rows of a theory share.</summary>
    public static string MethodName(this ITestCase testCase) => $"{testCase.TestMethod.TestClass.Class.Name}.{testCase.TestMethod.Method.Name}";

    private static bool HasClassFixture(this ITestCase testCase) =>
        testCase.TestMethod.TestClass.Class.ToRuntimeType().GetInterface(typeof(IClassFixture<>).Name) is not null;

    private static IEnumerable<RunsAttribute> Attributes(this ITestCase testCase)
    {
        var type = testCase.TestMethod.TestClass.Class.ToRuntimeType();
        return testCase.TestMethod.Method.ToRuntimeMethod().GetCustomAttributes<RunsAttribute>()
            .Concat(type.GetCustomAttributes<RunsAttribute>())
            .Concat(type.Assembly.GetCustomAttributes<RunsAttribute>());
    }
}
