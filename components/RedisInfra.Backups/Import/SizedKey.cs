namespace RedisInfra.Backups;

/// <param name="Bytes">About how large the reply is when the key is read. Null if that is unknown.</param>
internal readonly record struct SizedKey(DatabaseKey Key, long? Bytes)
{
    /// <summary>The assumed size of a key that the source has not measured.</summary>
    public const long AssumedBytes = 8 * 1024;
}
