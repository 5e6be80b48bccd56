namespace RedisInfra.Verification;

/// <summary>Maps keys to a cluster's hash slots, for a caller that has no cluster client.</summary>
internal static class HashSlot
{
    private const int Slots = 16384;
    private const int Crc16Polynomial = 0x1021;

    public static int Of(ReadOnlySpan<byte> key)
    {
        var checksum = 0;
        foreach (var value in key[TagOf(key) ?? Range.All])
        {
            checksum ^= value << 8;
            for (var bit = 0; bit < 8; bit++)
                checksum = ((checksum << 1) ^ ((checksum & 0x8000) == 0 ? 0 : Crc16Polynomial)) & 0xFFFF;
        }

        return checksum % Slots;
    }

    /// <summary>Returns the position of the key's hash tag, without its braces. Null if the key has none.</summary>
    public static Range? TagOf(ReadOnlySpan<byte> key)
    {
        var start = key.IndexOf((byte)'{') + 1;
        var length = start == 0 ? 0 : key[start..].IndexOf((byte)'}');
        return length > 0 ? start..(start + length) : null;
    }
}
