using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace RedisInfra.Backups;

/// <summary>
/// Defines when two values are equal: they have the same digest, whatever their encoding and server version. Expiry times are no part
/// of a value.
/// </summary>
internal static class ValueDigest
{
    private const int PackedStreamId = 16;

    /// <summary>Returns null if the values are serialized differently, and it is unknown whether that matters.</summary>
    /// <param name="now">Hash fields that have expired by this Unix time in milliseconds are left out.</param>
    public static bool? AreEqual(RdbEntry left, RdbEntry right, long now) =>
        DumpPayload.ValueOf(left.Value).SequenceEqual(DumpPayload.ValueOf(right.Value))
            ? true
            : HaveSameContents((left, ValueReader.Split(left)), (right, ValueReader.Split(right)), now);

    /// <summary>Like <see cref="AreEqual"/> for values that are serialized differently. It holds only one piece at a time.</summary>
    /// <param name="left">An entry that gives the type, and the value's pieces.</param>
    public static bool? HaveSameContents(
        (RdbEntry Head, IEnumerable<RdbEntry> Pieces) left, (RdbEntry Head, IEnumerable<RdbEntry> Pieces) right, long now)
    {
        if (!HaveSameType(left.Head, right.Head))
            return false;
        var kind = left.Head.Kind;
        var isOpaque = kind == ValueKind.Opaque;
        var canDecodeBoth = !isOpaque
            || (OpaqueValue.CanDecode(left.Head) && OpaqueValue.CanDecode(right.Head) && left.Head.ModuleType == right.Head.ModuleType);
        if (!canDecodeBoth)
            return null;
        if (Of(kind, AllItemsOf(kind, left.Pieces, now)) == Of(kind, AllItemsOf(kind, right.Pieces, now)))
            return true;
        return !isOpaque || OpaqueValue.HasOneForm(left.Head) ? false : null;
    }

    public static bool HaveSameType(RdbEntry left, RdbEntry right) =>
        left.Kind == right.Kind && (left.ModuleType == right.ModuleType || left.ModuleTypeName == right.ModuleTypeName);

    /// <summary>Returns the elements of a value or a piece as the server's commands return them, such as a member with its score.</summary>
    public static IEnumerable<byte[][]> ItemsOf(RdbEntry piece, long now) => piece.Kind switch
    {
        ValueKind.Text => [[ValueElements.TextOf(piece)]],
        ValueKind.List or ValueKind.Set => ValueElements.Of(piece).Chunk(1),
        ValueKind.Stream => StreamValue.EntriesOf(piece),
        _ when piece.HasFieldTtls =>
            HashField.Read(piece.Value).Where(field => !(field.ExpiresAt <= now)).Select(field => new[] { field.Name, field.Value }),
        _ => ValueElements.Of(piece).Chunk(2),
    };

    /// <summary>Returns the sum of the items' hashes, which depends on their order only in a list.</summary>
    public static UInt128 Of(ValueKind kind, IEnumerable<byte[][]> items)
    {
        UInt128 sum = 0;
        UInt128 index = 0;
        foreach (var item in items)
        {
            var hash = kind == ValueKind.List ? index++ : 0;
            foreach (var part in Normalize(kind, item))
            {
                ReadOnlySpan<UInt128> chain = [hash, XxHash128.HashToUInt128(part)];
                hash = XxHash128.HashToUInt128(MemoryMarshal.AsBytes(chain));
            }

            sum += hash;
        }

        return sum;
    }

    private static byte[][] Normalize(ValueKind kind, byte[][] item) => kind switch
    {
        ValueKind.Text when HyperLogLog.RegistersOf(item[0]) is { } registers => [[], registers],
        // Adding zero turns -0 into 0, which only some encodings tell apart.
        ValueKind.SortedSet => [item[0], BitConverter.GetBytes(Digits.ToScore(item[1]) + 0.0)],
        _ => item,
    };

    private static IEnumerable<byte[][]> AllItemsOf(ValueKind kind, IEnumerable<RdbEntry> pieces, long now) => kind switch
    {
        ValueKind.Opaque => pieces.SelectMany(OpaqueValue.ItemsOf),
        ValueKind.Text => [[TextOrHashOf(pieces)]],
        _ => pieces.SelectMany(piece => ItemsOf(piece, now).Concat(piece.IsStream ? StateOf(piece) : [])),
    };

    /// <summary>Returns a string that is whole, or else its hash. Where a string is split depends on its compression.</summary>
    private static byte[] TextOrHashOf(IEnumerable<RdbEntry> pieces)
    {
        var hash = new XxHash128();
        foreach (var piece in pieces)
        {
            if (piece.Piece is null)
                return ValueElements.TextOf(piece);
            hash.Append(ValueElements.TextOf(piece));
        }

        return hash.GetCurrentHash();
    }

    /// <summary>Returns the last ID, each group's position and each pending entry's owner. Servers do not replicate the rest exactly.</summary>
    private static IEnumerable<byte[][]> StateOf(RdbEntry stream)
    {
        var input = new RdbInput(stream.Value);
        var version = RdbValue.StreamVersionOf(input.Byte());
        byte[][] Numbers(int count) => [.. Enumerable.Range(0, count).Select(_ => BitConverter.GetBytes(input.Length()))];

        for (var texts = 2 * input.Length(); texts > 0; texts--)
            input.SkipText();
        input.Length(); // the number of entries
        yield return Numbers(version >= 2 ? 7 : 2)[..2];
        for (var groups = input.Length(); groups > 0; groups--)
        {
            var group = input.Text();
            yield return [group, .. Numbers(version >= 2 ? 3 : 2)[..2]];
            for (var pending = input.Length(); pending > 0; pending--)
            {
                yield return [group, input.Bytes(PackedStreamId)];
                input.Int64(); // the time of the last delivery
                input.Length(); // the number of deliveries
            }

            for (var consumers = input.Length(); consumers > 0; consumers--)
            {
                var consumer = input.Text();
                input.Skip(version >= 3 ? 2UL * sizeof(long) : sizeof(long)); // when it was seen and active
                for (var owned = input.Length(); owned > 0; owned--)
                    yield return [group, consumer, input.Bytes(PackedStreamId)];
            }

            if (version >= 5)
                input.Skip(PackedStreamId * input.Length()); // the pending entries without an owner
        }
    }
}
