namespace RedisInfra.Verification;

/// <summary>The median and maximum of one measurement over several runs.</summary>
/// <param name="Median">The median. For an even number of runs, the mean of the two middle values.</param>
internal sealed record NumberSpread(double Median, double Max)
{
    /// <summary>Computes the median and maximum; returns null if no run has a value.</summary>
    public static NumberSpread? Of(IEnumerable<double?> numbers)
    {
        var sorted = numbers.OfType<double>().Order().ToList();
        return sorted.Count == 0
            ? null
            : new((sorted[(sorted.Count - 1) / 2] + sorted[sorted.Count / 2]) / 2, sorted[^1]);
    }
}
