using System.Globalization;

namespace RedisInfra.Backups;

/// <summary>A field of a hash with field TTLs, which Redis and Valkey serialize differently. A set's member is a field with an empty value.</summary>
/// <param name="ExpiresAt">Unix time in milliseconds; null if the field has no TTL.</param>
internal sealed record HashField(byte[] Name, byte[] Value, long? ExpiresAt)
{
    /// <summary>Redis keeps a field's expiry time in 48 bits. That is the year 10889.</summary>
    public const long LatestInRedis = (1L << 48) - 1;

    public static List<HashField> Read(byte[] payload)
    {
        var input = new RdbInput(payload);
        var type = input.Byte();
        var earliest = type == RdbType.ValkeyHashWithTtls ? 0 : input.Int64();
        if (type == RdbType.RedisSetListpackWithTtls)
            return [.. Listpack.Read(input.Text()).Chunk(2).Select(member => FromListpackElements([member[0], [], member[1]]))];
        if (type == RdbType.RedisHashListpackWithTtls)
            return [.. Listpack.Read(input.Text()).Chunk(3).Select(FromListpackElements)];

        var fields = new List<HashField>();
        for (var count = input.Length(); count > 0; count--)
        {
            if (type == RdbType.ValkeyHashWithTtls)
            {
                fields.Add(new(input.Text(), input.Text(), input.Int64() is >= 0 and var at ? at : null));
            }
            else
            {
                var offset = (long)input.Length();
                fields.Add(new(input.Text(), type == RdbType.RedisSetWithTtls ? [] : input.Text(), offset > 0 ? earliest + offset - 1 : null));
            }
        }

        return fields;
    }

    public static RdbOutput WriteForValkey(List<HashField> fields)
    {
        var output = new RdbOutput().Byte(RdbType.ValkeyHashWithTtls).Length(fields.Count);
        foreach (var field in fields)
            output.Text(field.Name).Text(field.Value).Int64(field.ExpiresAt ?? -1);
        return output;
    }

    public static RdbOutput WriteForRedis(List<HashField> fields, byte type = RdbType.RedisHashWithTtls)
    {
        var earliest = Math.Min(fields.Min(f => f.ExpiresAt) ?? LatestInRedis, LatestInRedis);
        var output = new RdbOutput().Byte(type).Int64(earliest).Length(fields.Count);
        foreach (var field in fields)
        {
            var offset = field.ExpiresAt is { } at ? Math.Min(at, LatestInRedis) - earliest + 1 : 0;
            output.Length(offset).Text(field.Name);
            if (type == RdbType.RedisHashWithTtls)
                output.Text(field.Value);
        }

        return output;
    }

    /// <param name="elements">The name, the value and the expiry time, which is 0 without a TTL.</param>
    private static HashField FromListpackElements(byte[][] elements)
    {
        var expiresAt = long.Parse(elements[2], CultureInfo.InvariantCulture);
        return new(elements[0], elements[1], expiresAt > 0 ? expiresAt : null);
    }
}
