namespace RedisInfra.Backups;

/// <summary>Decodes strings, lists, sets, sorted sets and hashes, in any of their encodings.</summary>
internal static class ValueElements
{
    /// <summary>The container type of a list node that holds one large element instead of a listpack.</summary>
    private const ulong PlainNode = 1;

    public static byte[] TextOf(RdbEntry entry) => Open(entry).Text();

    /// <summary>Returns a collection's elements. Each field is followed by its value, and each sorted member by its score.</summary>
    public static List<byte[]> Of(RdbEntry entry)
    {
        if (entry.HasFieldTtls)
            return [.. HashField.Read(entry.Value).SelectMany(field => new[] { field.Name, field.Value })];
        if (entry.HasMemberTtls)
            return HashField.Read(entry.Value).ConvertAll(member => member.Name);
        var input = Open(entry);
        return entry.Type switch
        {
            RdbType.SetListpack or RdbType.HashListpack or RdbType.SortedSetListpack => Listpack.Read(input.Text()),
            RdbType.HashZiplist or RdbType.SortedSetZiplist => Ziplist.Read(input.Text()),
            RdbType.SetOfIntegers => ReadIntegers(input.Text()),
            RdbType.RedisTemplatedListpack or RdbType.RedisTemplatedArray => HashTemplates.ElementsOf(input, entry.Type),
            _ => ReadItems(input, entry.Type),
        };
    }

    private static RdbInput Open(RdbEntry entry)
    {
        var input = new RdbInput(entry.Value);
        input.Byte();
        return input;
    }

    // The header has the width of each integer, and their number.
    private static List<byte[]> ReadIntegers(byte[] set) =>
        [.. set.Skip(2 * sizeof(uint)).Chunk(set[0]).Select(integer => Digits.OfLittleEndian(integer))];

    private static List<byte[]> ReadItems(RdbInput input, byte type)
    {
        var elements = new List<byte[]>();
        for (var count = input.Length(); count > 0; count--)
        {
            if (type == RdbType.ListOfZiplists)
                elements.AddRange(Ziplist.Read(input.Text()));
            else if (type == RdbType.ListOfListpacks && input.Length() != PlainNode)
                elements.AddRange(Listpack.Read(input.Text()));
            else
                elements.Add(input.Text());

            if (type == RdbType.SortedSet)
                elements.Add(Digits.OfScore(BitConverter.Int64BitsToDouble(input.Int64())));
            else if (type == RdbType.Hash || RdbValue.StreamVersionOf(type) > 0)
                elements.Add(input.Text());
        }

        return elements;
    }
}
