namespace RedisInfra.Backups;

/// <summary>What a <see cref="CommandScanner"/> has kept of a command. The bytes are valid until the scanner goes on.</summary>
/// <param name="words">The name and the kept arguments, one after the other.</param>
/// <param name="ends">The index after each word.</param>
internal readonly ref struct ScannedCommand(long start, byte[] words, ReadOnlySpan<int> ends)
{
    private readonly ReadOnlySpan<int> _ends = ends;

    /// <summary>The offset of the command's first byte.</summary>
    public long Start => start;

    /// <summary>The name in capitals.</summary>
    public ReadOnlySpan<byte> Name => words.AsSpan(0, _ends[0]);

    public int KeptArguments => _ends.Length - 1;

    public ReadOnlySpan<byte> Argument(int index) => words.AsSpan(_ends[index], _ends[index + 1] - _ends[index]);
}
