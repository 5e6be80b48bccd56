using System.Globalization;
using RedisInfra.Client;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Lists and measures one node's keys. No query reads a value, or counts as a use of a key for eviction.</summary>
internal sealed class KeyQueries(RespConnection connection, CancellationToken stop)
{
    /// <summary>The cursor with which a scan begins and ends.</summary>
    public const string EndCursor = "0";

    private const int MaxGroups = 100;
    private const long NoTtl = -1;
    private const long NoKey = -2;

    private int _database;

    /// <summary>Whether the server has <c>CLIENT NO-TOUCH</c>. Without it, a command such as <c>HLEN</c> is a use of the key.</summary>
    public bool CanCountElements { get; private set; }

    /// <summary>Whether the server answers <c>MEMORY USAGE</c>. If not, every key has 0 bytes.</summary>
    public bool CanMeasureBytes { get; private set; } = true;

    /// <exception cref="RefusedException">The node refused the connection or the login.</exception>
    public async Task LogInAsync(string[] credentials, bool isClusterReplica)
    {
        await connection.LogInAsync(credentials, stop);
        if (isClusterReplica)
            await connection.AskAsync(["READONLY"], stop);
        var replies = await connection.AskAllAsync([["CLIENT", "SETNAME", "redisinfra"], ["CLIENT", "NO-TOUCH", "ON"]], stop);
        CanCountElements = replies[^1] is "OK";
    }

    public async Task SelectAsync(int database)
    {
        if (database != _database)
            await connection.AskAsync(["SELECT", database], stop);
        _database = database;
    }

    /// <summary>Returns the hash slots of the node, or of its primary.</summary>
    public async Task<IReadOnlyList<SlotRange>> ReadSlotsAsync()
    {
        var cluster = ClusterNode.ParseAll(RespReader.TextOf(await connection.AskAsync(["CLUSTER", "NODES"], stop)));
        var owner = cluster.Where(node => node.IsMyself).Select(node => node.PrimaryId ?? node.Id).FirstOrDefault();
        return [.. cluster.Where(node => node.Id == owner).SelectMany(node => node.Slots)];
    }

    /// <param name="type">Null for keys of any type.</param>
    public async Task<(string Cursor, byte[][] Names)> ScanAsync(string cursor, int count, string? type = null)
    {
        object[] filter = type is null ? [] : ["TYPE", type];
        return await connection.AskAsync(["SCAN", cursor, "COUNT", count, .. filter], stop) is object[] and [var next, object[] names]
            ? (RespReader.TextOf(next), [.. names.OfType<byte[]>()])
            : throw new IOException("the reply to SCAN has an unknown form");
    }

    public async Task<byte[][]> PickRandomAsync(int count)
    {
        var names = await connection.AskAllAsync([.. Enumerable.Repeat<object[]>(["RANDOMKEY"], count)], stop);
        return [.. names.Select(Require).OfType<byte[]>()];
    }

    /// <summary>Returns only the memory of each key, which takes a third of the commands of <see cref="MeasureAsync"/>.</summary>
    public async Task<IEnumerable<(byte[] Name, long Bytes)>> ReadBytesAsync(byte[][] names)
    {
        var replies = await connection.AskAllAsync([.. names.Select(MemoryUsage)], stop);
        return names.Zip(replies, (name, reply) => (name, NumberOf(reply) ?? 0));
    }

    /// <summary>Leaves out the keys that no longer exist, or that are moving to another shard.</summary>
    public async Task<List<MeasuredKey>> MeasureAsync(byte[][] names)
    {
        var replies = await connection.AskAllAsync([.. names.SelectMany(CommandsThatMeasure)], stop);
        var keys = new List<MeasuredKey>();
        foreach (var (name, reply) in names.Zip(replies.Chunk(3)))
        {
            if (reply.Any(IsRedirection))
                continue;
            var type = RespReader.TextOf(Require(reply[0]));
            var ttl = NumberOf(Require(reply[1]));
            CanMeasureBytes &= reply[2] is not RefusedException;
            if (type is not "none" && ttl is not NoKey)
                keys.Add(new(name, type, NumberOf(reply[2]) ?? 0, HasTtl: ttl is not NoTtl) { TtlMilliseconds = ttl >= 0 ? ttl : null });
        }

        return keys;
    }

    /// <summary>Returns those of the keys whose elements can be counted, with the count.</summary>
    public async Task<List<MeasuredKey>> CountElementsAsync(IEnumerable<MeasuredKey> keys)
    {
        var countable = keys.Where(key => CanCountElements && HasElements(key)).ToList();
        var counts = await connection.AskAllAsync([.. countable.Select(key => new object[] { LengthCommandOf(key)!, key.Name })], stop);
        return [.. countable.Zip(counts, (key, count) => key with { Elements = NumberOf(count) })];
    }

    /// <summary>Returns 0 if the key is gone. Unless <see cref="CanCountElements"/>, this is a use of the key.</summary>
    public async Task<long> ReadLengthAsync(MeasuredKey key) =>
        NumberOf((await connection.AskAllAsync([[LengthCommandOf(key)!, key.Name]], stop))[0]) ?? 0;

    /// <summary>Returns how long no client has used a key. Null if the server does not track that, as with LFU eviction.</summary>
    public async Task<long?> ReadIdleSecondsAsync(byte[] name) =>
        NumberOf((await connection.AskAllAsync([["OBJECT", "IDLETIME", name]], stop))[0]);

    public async Task<IEnumerable<ConsumerGroup>> ReadGroupsAsync(byte[] stream)
    {
        var reply = (await connection.AskAllAsync([["XINFO", "GROUPS", stream]], stop))[0] as object[] ?? [];
        var groups = reply.OfType<object?[]>().Take(MaxGroups).Select(FieldsOf).ToList();
        var pending = await connection.AskAllAsync(
            [.. groups.Select(fields => new[] { "XPENDING", stream, fields["name"]!, "-", "+", 1 })], stop);
        return groups.Zip(pending, GroupOf);
    }

    public static bool HasElements(MeasuredKey key) => LengthCommandOf(key) is not null;

    private static Dictionary<string, object?> FieldsOf(object?[] reply) =>
        reply.Chunk(2).ToDictionary(pair => RespReader.TextOf(pair[0]), pair => pair[^1], StringComparer.Ordinal);

    private static ConsumerGroup GroupOf(Dictionary<string, object?> fields, object? pending) => new(
        PrintableText.Of(RespReader.TextOf(fields["name"])),
        NumberOf(fields["consumers"]) ?? 0,
        NumberOf(fields.GetValueOrDefault("lag")),
        NumberOf(fields["pending"]) ?? 0)
    {
        LastRead = RespReader.TextOf(fields["last-delivered-id"]),
        OldestPending = pending is object[] and [object[] and [var id, ..]] ? RespReader.TextOf(id) : "",
    };

    private static object[][] CommandsThatMeasure(byte[] name) => [["TYPE", name], ["PTTL", name], MemoryUsage(name)];

    // The server extrapolates from five elements, so a huge collection takes no longer than a small one.
    private static object[] MemoryUsage(byte[] name) => ["MEMORY", "USAGE", name];

    private static string? LengthCommandOf(MeasuredKey key) => key.Type switch
    {
        "list" => "LLEN",
        "set" => "SCARD",
        "zset" => "ZCARD",
        "hash" => "HLEN",
        "stream" => "XLEN",
        _ => null,
    };

    private static bool IsRedirection(object? reply) =>
        reply is RefusedException refused && refused.Message.Split(' ')[0] is "MOVED" or "ASK" or "TRYAGAIN";

    private static long? NumberOf(object? reply) =>
        long.TryParse(reply as string, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static object? Require(object? reply) => reply is RefusedException refused ? throw refused : reply;
}
