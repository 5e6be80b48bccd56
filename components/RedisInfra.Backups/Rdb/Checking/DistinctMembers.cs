using System.Globalization;
using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace RedisInfra.Backups;

/// <summary>Finds a duplicate among a collection's first members, by their hashes.</summary>
internal sealed class DistinctMembers(int most)
{
    /// <summary>Up to this count, comparing all pairs with vector instructions is faster than sorting.</summary>
    private const int Few = 256;

    // With a fixed seed, two members with the same hash would fail every run.
    private readonly long _seed = Random.Shared.NextInt64();
    private readonly List<ulong> _hashes = [];

    public bool IsFull => _hashes.Count == most;

    public void Clear() => _hashes.Clear();

    public void Add(ReadOnlySpan<byte> member)
    {
        if (!IsFull)
            _hashes.Add(XxHash3.HashToUInt64(member, _seed));
    }

    public void Add(PackedElement member)
    {
        Span<byte> digits = stackalloc byte[20];
        if (member.Integer is { } number && number.TryFormat(digits, out var length, provider: CultureInfo.InvariantCulture))
            Add(digits[..length]);
        else
            Add(member.Text);
    }

    public bool AreDistinct()
    {
        var hashes = CollectionsMarshal.AsSpan(_hashes);
        var isSorted = hashes.Length > Few;
        if (isSorted)
            hashes.Sort();
        for (var index = 1; index < hashes.Length; index++)
        {
            if (isSorted ? hashes[index - 1] == hashes[index] : hashes[..index].Contains(hashes[index]))
                return false;
        }

        return true;
    }
}
