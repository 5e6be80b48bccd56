namespace RedisInfra.Verification;

/// <summary>Measures the gaps in a series of events.</summary>
internal static class Gaps
{
    /// <summary>Returns the longest gap that ends after <paramref name="from"/>. A gap that is still open counts until <paramref name="to"/>.</summary>
    /// <param name="happened">The events' timestamps, in ascending order.</param>
    /// <param name="except">Stalls that do not count towards a gap.</param>
    public static TimeSpan Longest(IEnumerable<long> happened, long from, long to, TimeProvider time, PathStalls? except = null)
    {
        var longest = TimeSpan.Zero;
        var previous = from;
        foreach (var at in happened.Append(to))
        {
            if (at > from && at <= to)
            {
                var gap = time.GetElapsedTime(previous, at) - (except?.Explain(previous, at) ?? TimeSpan.Zero);
                if (gap > longest)
                    longest = gap;
            }

            previous = at;
        }

        return longest;
    }
}
