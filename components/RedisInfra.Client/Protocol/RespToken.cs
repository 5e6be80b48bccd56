namespace RedisInfra.Client;

/// <summary>A line, or a part of a bulk string. Its bytes are valid until the parser or its input is used again.</summary>
/// <param name="type">A line's first byte, such as <c>*</c>.</param>
internal readonly ref struct RespToken(RespTokenKind kind, char type, ReadOnlySpan<byte> bytes, long length = 0)
{
    /// <summary>The <see cref="Length"/> of a snapshot that ends with a marker.</summary>
    public const long UnknownLength = long.MaxValue;

    public RespTokenKind Kind { get; } = kind;

    public char Type { get; } = type;

    /// <summary>A line without its type and its line end, or a part of a bulk string.</summary>
    public ReadOnlySpan<byte> Bytes { get; } = bytes;

    /// <summary>How many bytes or elements a header announces. A map's keys and values both count.</summary>
    public long Length { get; } = length;
}
