namespace RedisInfra.Backups;

/// <summary>The first byte of a serialized value. Redis and Valkey share the types up to <see cref="LastShared"/>, and number later ones independently.</summary>
internal static class RdbType
{
    public const byte Text = 0;
    public const byte List = 1;
    public const byte Set = 2;
    public const byte SortedSetWithTextScores = 3;
    public const byte Hash = 4;
    public const byte SortedSet = 5;
    public const byte Module = 7;
    public const byte ListZiplist = 10;
    public const byte SetOfIntegers = 11;
    public const byte SortedSetZiplist = 12;
    public const byte HashZiplist = 13;
    public const byte ListOfZiplists = 14;
    public const byte Stream1 = 15;
    public const byte HashListpack = 16;
    public const byte SortedSetListpack = 17;
    public const byte ListOfListpacks = 18;
    public const byte Stream2 = 19;
    public const byte SetListpack = 20;
    public const byte Stream3 = 21;
    public const byte LastShared = Stream3;
    public const byte ValkeyHashWithTtls = 22;
    public const byte ValkeyPathHash = 23;
    public const byte RedisHashWithTtls = 24;
    public const byte RedisHashListpackWithTtls = 25;
    public const byte RedisStream4 = 26;
    public const byte RedisStream5 = 27;
    public const byte RedisArray = 28;
    public const byte RedisTemplatedListpack = 29;
    public const byte RedisTemplateListpackReference = 30;
    public const byte RedisTemplatedArray = 31;
    public const byte RedisTemplateArrayReference = 32;
    public const byte RedisBitmap = 33;
    public const byte RedisSetListpackWithTtls = 34;
    public const byte RedisSetWithTtls = 35;
    public const byte RedisRateLimit = 36;

    /// <summary>The opcode before a function library's code.</summary>
    public const byte Library = 245;

    public static ValueKind KindOf(byte type, bool ofValkey) => type switch
    {
        Text => ValueKind.Text,
        List or ListOfZiplists or ListOfListpacks => ValueKind.List,
        Set or SetOfIntegers or SetListpack => ValueKind.Set,
        SortedSet or SortedSetZiplist or SortedSetListpack => ValueKind.SortedSet,
        Hash or HashZiplist or HashListpack => ValueKind.Hash,
        ValkeyHashWithTtls when ofValkey => ValueKind.Hash,
        > LastShared when ofValkey => ValueKind.Opaque,
        RedisHashWithTtls or RedisHashListpackWithTtls => ValueKind.Hash,
        >= RedisTemplatedListpack and <= RedisTemplateArrayReference => ValueKind.Hash,
        RedisSetListpackWithTtls or RedisSetWithTtls => ValueKind.Set,
        _ when RdbValue.StreamVersionOf(type) > 0 => ValueKind.Stream,
        _ => ValueKind.Opaque,
    };
}
