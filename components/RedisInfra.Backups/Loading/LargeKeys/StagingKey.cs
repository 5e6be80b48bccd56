using System.Text;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Names the key in which a large value is assembled, so that clients and resumed restores never see a part of it.</summary>
internal static class StagingKey
{
    public const string Prefix = "redisinfra:partial:";

    /// <summary>Returns a name in the key's hash slot.</summary>
    public static byte[] For(byte[] key, Func<RedisKey, int> slotOf)
    {
        var prefix = Encoding.ASCII.GetBytes(Prefix);
        var opening = Array.IndexOf(key, (byte)'{');
        var hasHashTag = opening >= 0 && Array.IndexOf(key, (byte)'}', opening) > opening + 1;
        if (hasHashTag)
            return [.. prefix, .. key];

        // The key serves as its own hash tag, unless it is empty or has a closing brace.
        var slot = slotOf(key);
        var tags = Enumerable.Range(0, int.MaxValue).Select(number => Digits.Of(number)).Prepend(key);
        return tags.Select(byte[] (tag) => [.. prefix, (byte)'{', .. tag, (byte)'}']).First(name => slotOf(name) == slot);
    }
}
