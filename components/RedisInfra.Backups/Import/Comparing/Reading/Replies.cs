using System.Globalization;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using RedisInfra.Client;

namespace RedisInfra.Backups;

/// <summary>Reads the values of <see cref="RespReader"/>, whose strings may be <see cref="SpooledBytes"/>.</summary>
internal static class Replies
{
    /// <exception cref="RefusedException">The reply is an error.</exception>
    public static object? Accepted(object? reply) => reply is RefusedException refused ? throw refused : reply;

    public static long NumberOf(object? reply) => long.Parse(RespReader.TextOf(Accepted(reply)), CultureInfo.InvariantCulture);

    public static object?[] ElementsOf(object? reply) => Accepted(reply) as object?[] ?? [];

    /// <exception cref="ValueTooLargeException">The string must not be held in memory.</exception>
    public static byte[] BytesOf(object? reply) => Accepted(reply) switch
    {
        SpooledBytes { Length: > ReplySpool.LongestInMemory } => throw new ValueTooLargeException(),
        SpooledBytes spooled => spooled.Read(0, spooled.Length),
        var other => other as byte[] ?? [],
    };

    /// <summary>Returns the length of all strings in the reply.</summary>
    public static long LengthOf(object? reply) => reply switch
    {
        byte[] bytes => bytes.Length,
        SpooledBytes spooled => spooled.Length,
        object?[] elements => elements.Sum(LengthOf),
        _ => 0,
    };

    /// <summary>Returns a hash that is the same for equal replies, wherever their strings are kept.</summary>
    public static UInt128 HashOf(object? reply) => Accepted(reply) switch
    {
        byte[] bytes => XxHash128.HashToUInt128(bytes),
        SpooledBytes spooled => spooled.HashOfFirst(spooled.Length),
        string line => XxHash128.HashToUInt128(MemoryMarshal.AsBytes(line.AsSpan())),
        object?[] elements => XxHash128.HashToUInt128(MemoryMarshal.AsBytes(Array.ConvertAll(elements, HashOf).AsSpan())),
        _ => 0,
    };
}
