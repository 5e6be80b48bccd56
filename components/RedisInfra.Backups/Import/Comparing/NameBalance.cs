using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace RedisInfra.Backups;

/// <summary>
/// Finds the key names that only one side may have, without keeping names or looking them up. A name's hash is added to a bucket for the
/// source, and subtracted for the deployment, so a bucket is zero if both sides have listed the same names. Threads may share it.
/// </summary>
internal sealed class NameBalance
{
    private const int Buckets = 1 << 20;

    private readonly long[] _sums = new long[Buckets];

    public bool IsEven => !_sums.AsSpan().ContainsAnyExcept(0);

    public void Add(DatabaseKey[] keys) => Add(keys, sign: 1);

    public void Subtract(DatabaseKey[] keys) => Add(keys, sign: -1);

    /// <summary>Returns false if both sides have listed the name. Names that share a bucket with a one-sided or repeated name give true.</summary>
    public bool MayBeOneSided(DatabaseKey key) => _sums[HashOf(key).Bucket] != 0;

    private static (int Bucket, long Amount) HashOf(DatabaseKey key)
    {
        ReadOnlySpan<UInt128> nameAndDatabase = [XxHash128.HashToUInt128((byte[]?)key.Name), (uint)key.Database];
        var hash = XxHash128.HashToUInt128(MemoryMarshal.AsBytes(nameAndDatabase));
        return ((int)((ulong)(hash >> 64) % Buckets), (long)(ulong)hash);
    }

    private void Add(DatabaseKey[] keys, int sign)
    {
        foreach (var key in keys)
        {
            var (bucket, amount) = HashOf(key);
            Interlocked.Add(ref _sums[bucket], sign * amount);
        }
    }
}
