using System.Globalization;
using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>Divides a project's cases among the slices of the thorough run.</summary>
internal static class Slice
{
    /// <summary>Returns the cases of the slice that SLICE names, as in 3/32, or all cases if it is not set.</summary>
    public static IEnumerable<IXunitTestCase> Select(IEnumerable<IXunitTestCase> cases)
    {
        if (Environment.GetEnvironmentVariable("SLICE")?.Split('/') is not [var numberText, var countText])
            return cases;
        var number = int.Parse(numberText, CultureInfo.InvariantCulture);
        var count = int.Parse(countText, CultureInfo.InvariantCulture);

        // Dealing the cases out from the longest to the shortest makes the slices about equally long.
        var durations = CaseQueue.RecordedDurations();
        var ordered = cases
            .OrderByDescending(testCase => durations.GetValueOrDefault(testCase.MethodName()))
            .ThenBy(testCase => testCase.DisplayName, StringComparer.Ordinal)
            .ThenBy(testCase => testCase.UniqueID, StringComparer.Ordinal)
            .ToList();

        // Projects start at different slices, or the first slice would get the longest case of every project.
        var start = ordered.Count;
        return ordered.Where((_, index) => (start + index) % count == number - 1);
    }
}
