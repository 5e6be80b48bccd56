using System.Collections.Immutable;

namespace RedisInfra.Verification;

/// <summary>The periods in which the path from a drill to the deployment carried no reply.</summary>
/// <param name="replies">The timestamps of the replies in ascending order, followed by the end of the observation.</param>
internal sealed class PathStalls(IReadOnlyList<long> replies, TimeProvider time)
{
    /// <summary>The timeout of the drill's clients. After a longer silence, their requests fail.</summary>
    private static readonly TimeSpan s_shortest = TimeSpan.FromSeconds(1);

    private readonly ImmutableArray<(long From, long To)> _stalls =
        [.. replies.Zip(replies.Skip(1)).Where(pair => time.GetElapsedTime(pair.First, pair.Second) > s_shortest)];

    /// <summary>Returns how long the path was stalled between two timestamps.</summary>
    public TimeSpan Within(long from, long to) => _stalls
        .Where(stall => stall.From < to && stall.To > from)
        .Select(stall => time.GetElapsedTime(Math.Max(from, stall.From), Math.Min(to, stall.To)))
        .Aggregate(TimeSpan.Zero, (sum, length) => sum + length);

    /// <summary>Returns how much of a period the stalls may have caused, including the time to connect again.</summary>
    public TimeSpan Explain(long from, long to)
    {
        var stalled = Within(from, to);
        return stalled + (stalled < TunnelAdapter.ConnectAllowance ? stalled : TunnelAdapter.ConnectAllowance);
    }

    public bool Covers(long? timestamp) => _stalls.Any(stall => stall.From < timestamp && timestamp <= stall.To);
}
