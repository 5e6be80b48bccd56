using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>A command whose first argument is the key that decides its shard.</summary>
internal sealed record KeyCommand(int Database, string Name, byte[] Key, params byte[][] Arguments)
{
    /// <summary>Returns the command that counts a value's elements, or a string's bytes.</summary>
    public static KeyCommand LengthOf(ValueKind kind, int database, byte[] key) => new(database, kind switch
    {
        ValueKind.Text => "STRLEN",
        ValueKind.List => "LLEN",
        ValueKind.Set => "SCARD",
        ValueKind.SortedSet => "ZCARD",
        ValueKind.Hash => "HLEN",
        _ => "XLEN",
    }, key);

    public Task<RedisResult> ExecuteAsync(IDatabase keys) =>
        keys.ExecuteAsync(Name, [(RedisKey)Key, .. Arguments], CommandFlags.DemandMaster);
}
