namespace RedisInfra.Backups;

/// <summary>
/// Estimates the memory that keys will use in each shard of a deployment. It models the servers' data structures, and corrects the total
/// with the memory that the source measured.
/// </summary>
internal sealed class MemoryEstimate(TargetFacts target)
{
    private const int ObjectHeader = 16;
    private const int CollectionHeader = 96;
    private const int ListNode = 48;
    private const int StreamHeader = 600;
    private const int FieldTtl = 24;
    private const int SlotTables = 200;
    private const int SlotCount = 16384;

    /// <summary>The lowest correction factor. A source that reports less than this share of the estimate does not keep all its data in memory.</summary>
    private const double LeastCredibleShare = 0.5;

    // Bytes per hash table entry and per skip list node, measured on Redis 7.0, Redis 8.8 and Valkey 9.1.
    private readonly (int Entry, int SkipListNode) _cost = target.Server switch
    {
        { IsValkey: true } when target.Server.Number >= new Version(8, 1) => (12, 39),
        { IsValkey: false } when target.Server.Number >= new Version(8, 6) => (20, 39),
        _ => (43, 53),
    };

    // Before version 7.4, a cluster links the keys of each slot in a list.
    private readonly int _slotLinks = target.IsCluster && target.Server.Number < new Version(7, 4) ? 16 : 0;

    private readonly long[] _slots = new long[SlotCount];
    private readonly long[] _replaced = new long[SlotCount];
    private readonly long[] _largestReplaced = new long[SlotCount];
    private long _total;
    private bool _hasModuleValues;
    private bool _expandsListpacks;

    /// <param name="isLoaded">False for an expired or skipped key, which still used memory at the source.</param>
    public void Add(RdbEntry entry, bool isLoaded)
    {
        var bytes = SizeOfValue(entry);
        if (entry.EndsKey)
            bytes += _cost.Entry + _slotLinks + ValueSize.AllocationOf(entry.Key!.Length) + ObjectHeader + SizeOfExpiry(entry);
        _total += bytes;
        _hasModuleValues |= entry.Type == RdbType.Module && isLoaded;
        if (!isLoaded)
            return;
        var slot = target.SlotOf(entry.Key);
        _slots[slot] = Math.Max(_slots[slot], SlotTables) + bytes;
    }

    /// <param name="usage">The existing key's <c>MEMORY USAGE</c>, which omits its share of the hash tables.</param>
    public void DeductReplaced(RdbEntry entry, long usage)
    {
        var slot = target.SlotOf(entry.Key);
        _replaced[slot] += usage + Math.Min(_cost.Entry, FieldTtl) + SizeOfExpiry(entry);
        _largestReplaced[slot] = Math.Max(_largestReplaced[slot], usage);
    }

    /// <summary>The hash slots that have keys.</summary>
    public IEnumerable<int> Slots => Enumerable.Range(0, SlotCount).Where(slot => _slots[slot] > 0);

    /// <summary>Returns how many bytes the load adds to a shard.</summary>
    public long BytesIn(TargetShard shard, SourceFacts source) =>
        (long)(shard.Slots.Sum(slot => _slots[slot]) * Correction(source)) - shard.Slots.Sum(slot => _replaced[slot]);

    /// <summary>Returns the bytes that a shard needs only for a while, because a value stays until its replacement is complete.</summary>
    public long TemporaryBytesIn(TargetShard shard) => shard.Slots.Max(slot => _largestReplaced[slot]);

    private long SizeOfExpiry(RdbEntry entry) => entry.ExpiresAt is null ? 0 : Math.Max(_cost.Entry, FieldTtl);

    private double Correction(SourceFacts source)
    {
        if (source.Memory == 0 || _total == 0)
            return 1;
        // The source's figure is an upper bound only if the deployment stores data at least as compactly.
        var isUpperBound = source.Server?.IsValkey == target.Server.IsValkey && source.Server.Number <= target.Server.Number
            && (source.IsCluster || !target.IsCluster) && !_expandsListpacks;
        var lowest = isUpperBound ? LeastCredibleShare : 1;
        // The model knows only the serialized size of a module's values.
        var highest = _hasModuleValues ? double.MaxValue : 1;
        return Math.Clamp((double)source.Memory / _total, lowest, highest);
    }

    private long SizeOfValue(RdbEntry entry)
    {
        var (strings, _, bytes) = entry.Size;
        return entry.Type switch
        {
            RdbType.Text when entry.Piece is { } piece => piece.IsLast ? ValueSize.AllocationOf(piece.TextLength) : 0,
            RdbType.Text => entry.Value[1] is >= 0xC0 and <= 0xC2 ? 0 : bytes, // an integer is stored in the object header
            RdbType.Module => Math.Max(bytes, entry.Value.Length),
            RdbType.Set => bytes + CollectionHeader + (strings * _cost.Entry),
            RdbType.Hash => bytes + CollectionHeader + (strings / 2 * _cost.Entry),
            RdbType.SortedSet or RdbType.SortedSetWithTextScores => bytes + CollectionHeader + (strings * (_cost.Entry + _cost.SkipListNode)),
            RdbType.ListOfListpacks or RdbType.ListOfZiplists => bytes + ((strings + 1) * ListNode),
            RdbType.HashListpack or RdbType.SortedSetListpack or RdbType.SetListpack => bytes + GrowthOfListpack(entry, bytes),
            RdbType.RedisSetWithTtls when entry.HasMemberTtls => bytes + CollectionHeader + (strings * (_cost.Entry + FieldTtl)),
            RdbType.RedisTemplatedListpack or RdbType.RedisTemplatedArray when entry is { Kind: ValueKind.Hash, IsSkipped: false } =>
                HashTemplates.SizeOfValues(entry).Allocated,
            _ when entry.HasFieldTtls => bytes + CollectionHeader + (strings / 2 * (_cost.Entry + FieldTtl)),
            _ when entry.Kind == ValueKind.Stream => Math.Max(bytes, entry.Value.Length) + StreamHeader + (strings * ListNode),
            _ => bytes,
        };
    }

    /// <summary>The extra bytes if the deployment allows fewer elements in a listpack than the source did.</summary>
    private long GrowthOfListpack(RdbEntry entry, long bytes)
    {
        var limit = target.ListpackLimits[entry.Type];
        if (entry.IsSkipped || bytes < 2 * limit) // an element takes at least two bytes
            return 0;
        var input = new RdbInput(entry.Value);
        input.Byte();
        var strings = Listpack.Count(input.Text());
        var elements = entry.Type == RdbType.SetListpack ? strings : strings / 2;
        if (elements <= limit)
            return 0;
        _expandsListpacks = true;
        long bytesPerElement = _cost.Entry + (entry.Type == RdbType.SortedSetListpack ? _cost.SkipListNode : 0);
        return (strings * ValueSize.AllocationOf(0)) + (elements * bytesPerElement);
    }
}
