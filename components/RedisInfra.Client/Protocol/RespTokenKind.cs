namespace RedisInfra.Client;

internal enum RespTokenKind
{
    /// <summary>An empty line, which a primary sends while it prepares a snapshot.</summary>
    Keepalive,

    /// <summary>A value of one line, such as a status, an error or a number.</summary>
    Line,
    Null,
    ArrayHeader,
    BulkHeader,

    /// <summary>Some bytes of a bulk string that has not ended yet.</summary>
    BulkPart,

    /// <summary>The last bytes of a bulk string, which may be none.</summary>
    BulkEnd,
}
