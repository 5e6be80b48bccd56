namespace RedisInfra.Backups;

/// <summary>
/// The field names that hashes share since Redis 8.10. A snapshot lists each template once, and its hashes refer to that by a number.
/// <c>DUMP</c> and <c>RESTORE</c> have the names before each hash's values instead.
/// </summary>
internal sealed class HashTemplates
{
    private const byte NamesInListpack = 0, NamesOneByOne = 1;

    private readonly Dictionary<ulong, (ulong Count, byte[] Names)> _templates = [];
    private long _bytes;

    /// <summary>Skips a value that has its own names.</summary>
    public static void Skip(RdbInput input, byte type) => SkipValues(input, type, (ulong)ReadNames(input).Count);

    /// <summary>Returns each field followed by its value, for a value that has its own names.</summary>
    public static List<byte[]> ElementsOf(RdbInput input, byte type)
    {
        var names = ReadNames(input);
        var values = type == RdbType.RedisTemplatedListpack ? Listpack.Read(input.Text()).Skip(1) : names.Select(_ => input.Text());
        return [.. names.Zip(values).SelectMany(field => new[] { field.First, field.Second })];
    }

    /// <summary>Returns the size without the names, which a server keeps once for all hashes.</summary>
    public static ValueSize SizeOfValues(RdbEntry entry)
    {
        var input = new RdbInput(entry.Value);
        input.Byte();
        var count = ReadNames(input).Count;
        input.Skipped = default;
        SkipValues(input, entry.Type, (ulong)count);
        return input.Skipped;
    }

    /// <summary>Reads one template of a snapshot.</summary>
    public void Add(RdbInput input)
    {
        const int BytesPerTemplate = 64;
        var (number, count) = (input.Length(), input.Length());
        var names = new RdbOutput().Byte(NamesOneByOne).Length((long)count);
        _bytes += BytesPerTemplate;
        for (var index = 0UL; index < count && _bytes <= input.CaptureLimit; index++)
        {
            var name = input.Text();
            names.Text(name);
            _bytes += 1 + name.Length;
        }

        if (_bytes > input.CaptureLimit)
            throw new InvalidDataException($"the hash templates exceed {input.CaptureLimit >> 20} MiB, an eighth of this process's memory [rdb-length-limit]");
        if (count == 0 || !_templates.TryAdd(number, (count, names.ToArray())))
            throw new InvalidDataException("a hash template is empty, or has the number of another [rdb-damaged]");
    }

    /// <summary>Skips a value that refers to a template. Returns the type and the names that go before the captured values in a payload.</summary>
    public byte[] SkipReference(RdbInput input, byte type, bool captures)
    {
        var isListpack = type == RdbType.RedisTemplateListpackReference;
        var template = isListpack ? default : Find(input.Length());
        if (captures)
            input.BeginCapture();
        if (!isListpack)
        {
            SkipValues(input, RdbType.RedisTemplatedArray, template.Count);
            return [RdbType.RedisTemplatedArray, .. template.Names];
        }

        var (number, count) = ReadListpack(input);
        template = Find(number);
        RequireCount(count, template.Count);
        return [RdbType.RedisTemplatedListpack, .. template.Names];
    }

    private static List<byte[]> ReadNames(RdbInput input)
    {
        var form = input.Length();
        if (form == NamesInListpack)
            return Listpack.Read(input.Text());
        if (form != NamesOneByOne)
            throw new InvalidDataException($"invalid form {form} of a hash's field names");
        var names = new List<byte[]>();
        for (var count = input.Length(); count > 0; count--)
            names.Add(input.Text());
        return names;
    }

    private static void SkipValues(RdbInput input, byte type, ulong count)
    {
        if (type == RdbType.RedisTemplatedListpack)
        {
            RequireCount(ReadListpack(input).Count, count);
            return;
        }

        for (; count > 0; count--)
            input.SkipText();
    }

    /// <summary>The first element is the template's number, and the others are the values.</summary>
    private static (ulong Number, ulong Count) ReadListpack(RdbInput input)
    {
        var values = new PackedReader(input.TryText(input.CaptureLimit, out var listpack) ? listpack : throw new ValueTooLargeException());
        var number = values.NextInteger();
        values.SkipRest();
        return ((ulong)number, (ulong)values.Count - 1);
    }

    private static void RequireCount(ulong values, ulong names)
    {
        if (values != names)
            throw new InvalidDataException($"a hash has {values} values for {names} fields");
    }

    private (ulong Count, byte[] Names) Find(ulong number) =>
        _templates.TryGetValue(number, out var template) ? template : throw new InvalidDataException($"the hash template {number} is missing");
}
