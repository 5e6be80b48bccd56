using System.Globalization;
using Xunit.Sdk;

namespace RedisInfra.Tests.Runner;

/// <summary>Divides a project's cases among the slices of the thorough run.</summary>
internal static class Slice
{
    /// <summary>A method that takes this long leaves no time for other cases in its slice.</summary>
    private const int OwnSliceSeconds = 1200;

    /// <summary>Returns the cases of the slice that SLICE names, as in 3/32, or all cases if it is not set.</summary>
    public static IEnumerable<IXunitTestCase> Select(IEnumerable<IXunitTestCase> cases)
    {
        if (Environment.GetEnvironmentVariable("SLICE")?.Split('/') is not [var numberText, var countText])
            return cases;
        var number = int.Parse(numberText, CultureInfo.InvariantCulture);
        var count = int.Parse(countText, CultureInfo.InvariantCulture);

        var ordered = cases
            .OrderBy(testCase => testCase.DisplayName, StringComparer.Ordinal)
            .ThenBy(testCase => testCase.UniqueID, StringComparer.Ordinal)
            .ToList();
        return Divide(ordered, testCase => testCase.MethodName(), CaseQueue.RecordedDurations(), count)[number - 1];
    }

    /// <summary>Returns the cases of each slice. <paramref name="durations"/> has the methods of all projects.</summary>
    public static List<T>[] Divide<T>(
        IReadOnlyList<T> cases, Func<T, string> methodOf, IReadOnlyDictionary<string, int> durations, int count)
    {
        // Every project leaves the last slices to these methods.
        var longMethods = durations.Keys
            .Where(method => durations[method] >= OwnSliceSeconds)
            .Order(StringComparer.Ordinal)
            .Take(count - 1)
            .ToList();
        var sharedCount = count - longMethods.Count;

        // Projects start at different slices, or the first slice would get the longest case of every project.
        var shared = Enumerable.Range(cases.Count, sharedCount).Select(index => index % sharedCount).ToList();
        var slices = Enumerable.Range(0, count).Select(_ => new List<T>()).ToArray();
        var seconds = new int[count];

        int SecondsOf(T testCase) => durations.GetValueOrDefault(methodOf(testCase), 1);
        foreach (var testCase in cases.OrderByDescending(SecondsOf))
        {
            var longIndex = longMethods.IndexOf(methodOf(testCase));
            var slice = longIndex >= 0 ? sharedCount + longIndex : shared.MinBy(index => seconds[index]);
            slices[slice].Add(testCase);
            seconds[slice] += SecondsOf(testCase);
        }

        return slices;
    }
}
