using System.Buffers.Binary;
using System.Globalization;
using System.Text;

namespace RedisInfra.Backups;

/// <summary>Decodes a stream's entries and its state.</summary>
internal static class StreamValue
{
    public const long IsDeleted = 1;
    public const long HasNodeFields = 2;

    /// <summary>A state starts with the type, and a zero each for the nodes and the entries.</summary>
    private const int StateHeader = 3;

    /// <summary>Returns each entry of a stream or a piece as the arguments of <c>XADD</c>: the ID, then fields and values.</summary>
    public static IEnumerable<byte[][]> EntriesOf(RdbEntry entry) =>
        ValueElements.Of(entry).Chunk(2).SelectMany(node => ReadNode(node[0], new(Listpack.Read(node[1]))));

    /// <summary>Divides a whole stream into two pieces, so that it is written entry by entry.</summary>
    public static (RdbEntry Nodes, RdbEntry State) Divide(RdbEntry stream)
    {
        var input = new RdbInput(stream.Value);
        input.Byte();
        var texts = 2 * (long)input.Length();
        var start = input.Position;
        for (var text = 0; text < texts; text++)
            input.SkipText();
        var nodes = new RdbOutput().Byte(RdbType.List).Length(texts).Bytes(stream.Value.AsSpan(start..input.Position));
        input.Length(); // the number of entries
        var state = DumpPayload.Of([stream.Type, 0, 0], DumpPayload.ValueOf(stream.Value)[input.Position..], stream.Format);
        return (
            stream with { Value = nodes.ToPayload(stream.Format), MeasuredSize = null, Piece = new(ValueKind.Stream, IsFirst: true, IsLast: false) },
            stream with { Value = state, MeasuredSize = null, Piece = new(ValueKind.Stream, IsFirst: false, IsLast: true) });
    }

    /// <summary>Returns a state's payload with the last ID 0-0, so that the restored stream accepts all of its entries.</summary>
    public static byte[] Rewind(RdbEntry state)
    {
        var input = new RdbInput(state.Value);
        input.Skip(StateHeader);
        ReadId(input);
        return DumpPayload.Of([.. state.Value[..StateHeader], 0, 0], DumpPayload.ValueOf(state.Value)[input.Position..], state.Format);
    }

    /// <summary>Returns the arguments of the <c>XSETID</c> that undoes <see cref="Rewind"/>, after the entries were added.</summary>
    public static byte[][] PositionOf(RdbEntry state)
    {
        var input = new RdbInput(state.Value);
        input.Skip(StateHeader);
        var lastId = ReadId(input);
        if (state.Type == RdbType.Stream1)
            return [lastId];
        ReadId(input); // the first ID
        ReadId(input); // the highest deleted ID
        return [lastId, [.. "ENTRIESADDED"u8], Digits.Of((long)input.Length())];
    }

    private static IEnumerable<byte[][]> ReadNode(byte[] nodeId, Queue<byte[]> elements)
    {
        long Number() => Digits.ToInteger(elements.Dequeue());

        var count = Number() + Number(); // the present and the deleted entries
        var nodeFields = Enumerable.Range(0, (int)Number()).Select(_ => elements.Dequeue()).ToArray();
        elements.Dequeue(); // ends the node's header
        for (; count > 0; count--)
        {
            var flags = Number();
            var time = BinaryPrimitives.ReadUInt64BigEndian(nodeId) + (ulong)Number();
            var sequence = BinaryPrimitives.ReadUInt64BigEndian(nodeId.AsSpan(sizeof(ulong))) + (ulong)Number();
            var hasNodeFields = (flags & HasNodeFields) != 0;
            var fields = hasNodeFields ? nodeFields.Length : Number();
            var entry = new byte[1 + (2 * fields)][];
            entry[0] = IdOf(time, sequence);
            for (var field = 0; field < fields; field++)
            {
                entry[1 + (2 * field)] = hasNodeFields ? nodeFields[field] : elements.Dequeue();
                entry[2 + (2 * field)] = elements.Dequeue();
            }

            elements.Dequeue(); // the entry's number of elements
            if ((flags & IsDeleted) == 0)
                yield return entry;
        }
    }

    private static byte[] ReadId(RdbInput input) => IdOf(input.Length(), input.Length());

    private static byte[] IdOf(ulong time, ulong sequence) =>
        Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{time}-{sequence}"));
}
