using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>
/// Notices that a shard's file is missing. An RDB file does not say which hash slots its node owned, but keys spread evenly over all
/// slots, so a long range without a key belongs to another shard.
/// </summary>
internal sealed class SlotCoverage
{
    private const int Slots = 16384;

    // How many slots of the empty range would have keys, at least. Keys that count up, such as `key:00FF`, leave gaps of up to about 50.
    private const int LeastMissedInShards = 100;
    private const int LeastMissedInAnyFile = 1000;

    /// <summary>With fewer slots in use, files that do not name a cluster may as well be those of unrelated servers.</summary>
    private const int LeastUsedToShowSplit = 10;

    private readonly bool[] _isUsed = new bool[Slots];
    private int _used;

    public void Add(ReadOnlySpan<byte> key)
    {
        if (_used == Slots)
            return;
        ref var isUsed = ref _isUsed[HashSlot.Of(key)];
        _used += isUsed ? 0 : 1;
        isUsed = true;
    }

    /// <summary>Describes the longest range of slots without keys, if a missing shard may be its cause. The range may wrap around.</summary>
    /// <param name="isFromCluster">Whether a file says that a cluster's node wrote it.</param>
    public string? DescribeGap(int files, bool isFromCluster)
    {
        var (last, length) = FindLongestGap();
        var areShards = isFromCluster || files > 1;
        var isBeyondChance = length * _used / Slots >= (areShards ? LeastMissedInShards : LeastMissedInAnyFile);
        var isSplitBySlots = isFromCluster ? _used > 0 : files > 1 && _used >= LeastUsedToShowSplit;
        // Keys with few hash tags leave such a range by chance, but nothing then shows that the files are complete.
        var hasRoomForShard = isSplitBySlots && length >= Slots / (files + 1);
        if (!isBeyondChance && !hasRoomForShard)
            return null;
        var first = last - length + 1;
        return last < Slots ? $"no key is in the hash slots {first} to {last}" : $"all keys are in the hash slots {last - Slots + 1} to {first - 1}";
    }

    /// <summary>If the range wraps around, its last slot is counted on beyond the highest.</summary>
    private (int Last, int Length) FindLongestGap()
    {
        var (last, longest, length) = (0, 0, 0);
        for (var slot = 0; slot < 2 * Slots; slot++)
        {
            length = _isUsed[slot % Slots] ? 0 : length + 1;
            if (length > longest)
                (last, longest) = (slot, length);
        }

        return (last, longest);
    }
}
