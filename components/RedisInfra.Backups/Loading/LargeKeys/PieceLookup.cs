using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>Reads the elements of a large value's piece from a deployment, because <c>DUMP</c> of the whole value would block it.</summary>
/// <remarks>A large stream's consumer groups are not read.</remarks>
internal sealed class PieceLookup(KeyWriter writer)
{
    private const int ItemsAtOnce = 4000;

    /// <summary>The length of the current key's earlier pieces.</summary>
    private long _offset;

    /// <summary>Returns whether the deployment's value has the piece. The pieces of a key must be passed in order.</summary>
    public async Task<bool> ContainsAsync(RdbEntry piece, CancellationToken stop)
    {
        var items = ValueDigest.ItemsOf(piece, writer.Now.ToUnixTimeMilliseconds()).ToList();
        var start = piece.StartsKey ? 0 : _offset;
        var end = _offset = start + (piece.Kind == ValueKind.Text ? items[0][0].Length : items.Count);
        try
        {
            var length = KeyCommand.LengthOf(piece.Kind, piece.Database, piece.Key!);
            if (piece.EndsKey && (long)await writer.WithRetriesAsync(piece.Database, length.ExecuteAsync, stop) != end)
                return false;
            var found = new List<byte[][]>();
            foreach (var (index, part) in items.Chunk(ItemsAtOnce).Index())
                found.AddRange(await ReadAsync(piece, part, start + (index * ItemsAtOnce), stop));
            return ValueDigest.Of(piece.Kind, items) == ValueDigest.Of(piece.Kind, found);
        }
        catch (RedisServerException e) when (RedisFailure.WordOf(e) is "WRONGTYPE")
        {
            return false;
        }
    }

    private static IEnumerable<byte[]> Flatten(RedisResult reply) =>
        reply.Resp2Type == ResultType.Array ? ((RedisResult[]?)reply ?? []).SelectMany(Flatten) : [(byte[])reply!];

    /// <summary>Returns the deployment's items that have the same names or positions.</summary>
    private async Task<IEnumerable<byte[][]>> ReadAsync(RdbEntry piece, byte[][][] items, long start, CancellationToken stop)
    {
        Task<RedisResult> AskAsync(string name, params byte[][] arguments) =>
            writer.WithRetriesAsync(piece.Database, new KeyCommand(piece.Database, name, piece.Key!, arguments).ExecuteAsync, stop);
        Task<RedisResult> RangeAsync(string name, long count) => AskAsync(name, Digits.Of(start), Digits.Of(start + count - 1));

        var names = Array.ConvertAll(items, item => item[0]);
        switch (piece.Kind)
        {
            case ValueKind.Text:
                return Flatten(await RangeAsync("GETRANGE", names[0].Length)).Chunk(1);
            case ValueKind.List:
                return Flatten(await RangeAsync("LRANGE", items.Length)).Chunk(1);
            case ValueKind.Set:
                var areMembers = (bool[])(await AskAsync("SMISMEMBER", names))!;
                return items.Where((_, index) => areMembers[index]);
            case ValueKind.Stream:
                var entries = (RedisResult[])(await AskAsync("XRANGE", names[0], [.. "+"u8], [.. "COUNT"u8], Digits.Of(items.Length)))!;
                return entries.Select(entry => Flatten(entry).ToArray());
            default:
                var values = (RedisResult[])(await AskAsync(piece.Kind == ValueKind.Hash ? "HMGET" : "ZMSCORE", names))!;
                return names.Zip(values).Where(pair => !pair.Second.IsNull).Select(pair => new[] { pair.First, (byte[])pair.Second! });
        }
    }
}
