namespace RedisInfra.Backups;

/// <summary>The commands that add one piece to a large value.</summary>
/// <param name="Length">The number of elements that they add, or for a string the number of bytes.</param>
internal sealed record PieceCommands(List<KeyCommand> Commands, int Length)
{
    /// <summary>An even number, so that no pair is divided.</summary>
    private const int MaxArguments = 4000;

    /// <param name="offset">The length of the earlier pieces.</param>
    public static PieceCommands For(RdbEntry piece, byte[] key, long offset)
    {
        KeyCommand Command(string name, params byte[][] arguments) => new(piece.Database, name, key, arguments);

        if (piece.IsStream)
            return new([Command("XSETID", StreamValue.PositionOf(piece))], Length: 0);
        if (piece.Kind == ValueKind.Text)
        {
            var text = ValueElements.TextOf(piece);
            return new([Command("SETRANGE", Digits.Of(offset), text)], text.Length);
        }

        if (piece.Kind == ValueKind.Stream)
        {
            var additions = StreamValue.EntriesOf(piece).Select(entry => Command("XADD", entry)).ToList();
            return new(additions, additions.Count);
        }

        var elements = ValueElements.Of(piece);
        var (addition, length) = piece.Kind switch
        {
            ValueKind.List => ("RPUSH", elements.Count),
            ValueKind.Set => ("SADD", elements.Count),
            ValueKind.Hash => ("HSET", elements.Count / 2),
            _ => ("ZADD", elements.Count / 2),
        };
        if (piece.Kind == ValueKind.SortedSet)
            elements.Reverse(); // ZADD takes each score before its member
        return new([.. elements.Chunk(MaxArguments).Select(arguments => Command(addition, arguments))], length);
    }

    /// <summary>Returns the commands that give a hash's fields or a set's members their TTLs.</summary>
    public static IEnumerable<KeyCommand> Expire(List<HashField> fields, ValueKind kind, int database, byte[] key) =>
        from field in fields
        where field.ExpiresAt is not null
        group field.Name by field.ExpiresAt!.Value into together
        from names in together.Chunk(MaxArguments)
        select kind == ValueKind.Set
            ? new KeyCommand(database, "SPEXPIREAT", key, [Digits.Of(together.Key), [.. "MEMBERS"u8], Digits.Of(names.Length), .. names])
            : new KeyCommand(database, "HPEXPIREAT", key, [Digits.Of(together.Key), [.. "FIELDS"u8], Digits.Of(names.Length), .. names]);
}
