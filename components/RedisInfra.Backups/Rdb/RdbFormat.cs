namespace RedisInfra.Backups;

/// <summary>RDB versions. Redis and Valkey share those up to 11. Redis 7.4 continued with 12, and Valkey 9 with 80.</summary>
internal static class RdbFormat
{
    /// <summary>The version of Redis 6, which some managed services still run. It has neither listpack collections nor function libraries.</summary>
    public const int Redis6 = 9;

    /// <summary>The version of Redis 7.0, which every self-hosted deployment reads.</summary>
    public const int Oldest = 10;

    public const int LastShared = 11;

    /// <summary>It added idempotent producers to streams.</summary>
    public const int Redis86 = 13;

    /// <summary>It added arrays and <c>XNACK</c>.</summary>
    public const int Redis88 = 14;

    /// <summary>It added hash templates.</summary>
    public const int Redis810 = 15;

    /// <summary>It added Roaring bitmaps, TTLs of set members, and <c>BLESS</c>.</summary>
    public const int Redis812 = 17;

    private const int FirstOfValkey = 80;

    public static bool IsValkey(int version) => version >= FirstOfValkey;

    /// <summary>Returns whether a server that writes version <paramref name="reader"/> accepts values of version <paramref name="written"/>.</summary>
    public static bool CanRead(int reader, int written) => written <= reader && (written <= LastShared || IsValkey(written) == IsValkey(reader));
}
