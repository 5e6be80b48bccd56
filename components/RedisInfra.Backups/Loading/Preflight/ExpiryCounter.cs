using System.Runtime.InteropServices;

namespace RedisInfra.Backups;

/// <summary>Counts expiry times by the second, or by the day if they are far away, so that its size is bounded.</summary>
internal sealed class ExpiryCounter(DateTimeOffset began)
{
    private const long Day = 24 * 60 * 60;

    private readonly Dictionary<long, long> _counts = [];
    private readonly long _exactUntil = began.ToUnixTimeSeconds() + (2 * Day);

    /// <param name="expiresAt">Unix time in milliseconds. Null is ignored.</param>
    public void Add(long? expiresAt)
    {
        if (expiresAt / 1000 is { } second)
            CollectionsMarshal.GetValueRefOrAddDefault(_counts, second < _exactUntil ? second : second - (second % Day), out _)++;
    }

    public long CountExpired(DateTimeOffset now)
    {
        var second = now.ToUnixTimeSeconds();
        return _counts.Where(count => count.Key <= second).Sum(count => count.Value);
    }
}
