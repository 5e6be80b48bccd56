using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace RedisInfra.Backups;

/// <summary>Checks one stream's nodes, and that its state agrees with them.</summary>
[StructLayout(LayoutKind.Auto)]
internal struct StreamCheck
{
    private const int IdLength = 16;

    private UInt128? _lastNode;
    private UInt128 _lastEntry;
    private ulong _entries;
    private bool _hasUncheckedNodes;

    /// <param name="longestText">A longer node is skipped unchecked.</param>
    public void SkipNode(RdbInput input, long longestText)
    {
        ValueCheck.Require(input.TryText(IdLength, out var text) && text.Length == IdLength, "a stream's node has an invalid ID");
        var id = BinaryPrimitives.ReadUInt128BigEndian(text);
        ValueCheck.Require(!(id <= _lastNode), "a stream's nodes are out of order");
        _lastNode = id;
        if (input.TryText(longestText, out var node))
            CheckNode(id, new(node));
        else
            _hasUncheckedNodes = true;
    }

    public readonly void End(ulong entries, StreamState state)
    {
        ValueCheck.Require(entries == _entries || _hasUncheckedNodes, "a stream does not have the entries that its length gives");
        ValueCheck.Require(state.LastId >= _lastEntry, "a stream has an entry after its last ID");
        ValueCheck.Require(state.HasOwners, "a consumer group's pending entries differ from those of its consumers");
    }

    private static long SkipCounted(ref PackedReader elements, int perItem)
    {
        var count = elements.NextInteger();
        ValueCheck.Require(count is >= 0 and <= int.MaxValue, "a stream's entry has an invalid number of fields");
        Skip(ref elements, count * perItem);
        return count;
    }

    private static void Skip(ref PackedReader elements, long count)
    {
        for (; count > 0; count--)
            elements.Next();
    }

    private void CheckNode(UInt128 nodeId, PackedReader elements)
    {
        var (present, deleted) = (elements.NextInteger(), elements.NextInteger());
        var nodeFields = SkipCounted(ref elements, perItem: 1);
        ValueCheck.Require(elements.NextInteger() == 0, "a stream's node has an invalid header");
        while (elements.MoveNext())
        {
            var before = elements.Count - 1;
            var flags = elements.Current.Integer ?? throw new InvalidDataException("a stream's entry has invalid flags");
            var id = new UInt128((ulong)(nodeId >> 64) + (ulong)elements.NextInteger(), (ulong)nodeId + (ulong)elements.NextInteger());
            if ((flags & StreamValue.HasNodeFields) != 0)
                Skip(ref elements, nodeFields);
            else
                SkipCounted(ref elements, perItem: 2);
            var length = elements.Count - before;
            ValueCheck.Require(elements.NextInteger() == length, "a stream's entry does not have the fields that its length gives");
            if ((flags & StreamValue.IsDeleted) != 0)
            {
                deleted--;
                continue;
            }

            ValueCheck.Require(id > _lastEntry || _entries == 0, "a stream's entries are out of order");
            _lastEntry = id;
            _entries++;
            present--;
        }

        ValueCheck.Require(present == 0 && deleted == 0, "a stream's node does not have the entries that its header gives");
    }
}
