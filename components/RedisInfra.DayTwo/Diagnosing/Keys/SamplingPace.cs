namespace RedisInfra.DayTwo;

/// <summary>How much of a node's time the sampler takes at once. A client's command may have to wait for one batch.</summary>
/// <param name="Batch">The number of keys that are measured in one round trip.</param>
/// <param name="Pause">The wait between two batches of the random sample.</param>
internal sealed record SamplingPace(int Batch, TimeSpan Pause)
{
    /// <summary>For a replica, an idle primary or a distant node. A batch takes about half a millisecond.</summary>
    public static SamplingPace Fast { get; } = new(Batch: 250, TimeSpan.Zero);

    /// <summary>For a primary that serves clients. A batch takes about a tenth of a millisecond.</summary>
    public static SamplingPace Gentle { get; } = new(Batch: 40, TimeSpan.FromMilliseconds(15));

    /// <summary>Returns the <c>COUNT</c> of a search step that takes about as long as one batch.</summary>
    /// <param name="matchingShare">The share of the keys that pass the server's filter, and must be measured.</param>
    public int SearchCount(double matchingShare) => (int)(8 * Batch / (1 + (3 * Math.Min(1, matchingShare))));
}
