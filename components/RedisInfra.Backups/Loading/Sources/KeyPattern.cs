using System.Text;

namespace RedisInfra.Backups;

/// <summary>A pattern as in <c>SCAN MATCH</c>, with <c>*</c>, <c>?</c>, <c>[a-z]</c>, <c>[^a]</c> and backslash escapes. It compares bytes.</summary>
internal sealed class KeyPattern
{
    /// <summary>The bytes that each position accepts. Null stands for <c>*</c>.</summary>
    private readonly List<Predicate<byte>?> _parts = [];

    /// <exception cref="BackupException">The pattern is empty, or a bracket is not closed.</exception>
    public KeyPattern(string text)
    {
        Text = text;
        var rest = new Queue<byte>(Encoding.UTF8.GetBytes(text));
        if (rest.Count == 0)
            throw Invalid("is empty; use `*` for all keys");
        while (rest.TryDequeue(out var next))
        {
            var literal = Unescape(next, rest);
            _parts.Add((char)next switch
            {
                '*' => null,
                '?' => _ => true,
                '[' => ReadSet(rest),
                _ => value => value == literal,
            });
        }
    }

    public string Text { get; }

    public bool Matches(ReadOnlySpan<byte> key)
    {
        var (part, position, lastStar, starEnd) = (0, 0, -1, 0);
        while (position < key.Length)
        {
            if (part < _parts.Count && _parts[part] is null)
                (lastStar, starEnd, part) = (part, position, part + 1);
            else if (part < _parts.Count && _parts[part]!(key[position]))
                (part, position) = (part + 1, position + 1);
            else if (lastStar >= 0)
                (part, position) = (lastStar + 1, ++starEnd); // the last star takes one more byte
            else
                return false;
        }

        return _parts.FindIndex(part, other => other is not null) < 0;
    }

    private static byte Unescape(byte value, Queue<byte> rest) => value == '\\' && rest.Count > 0 ? rest.Dequeue() : value;

    private Predicate<byte> ReadSet(Queue<byte> rest)
    {
        bool Skip(char sign) => rest.TryPeek(out var next) && next == sign && rest.TryDequeue(out _);
        byte Take() => rest.TryDequeue(out var next) ? Unescape(next, rest) : throw Invalid(@"has a `[` that is not closed; write `\[` or `\-` for the character itself");

        var isNegated = Skip('^');
        var members = new bool[byte.MaxValue + 1];
        while (!Skip(']'))
        {
            var first = Take();
            var last = Skip('-') ? Take() : first;
            Array.Fill(members, value: true, Math.Min(first, last), Math.Abs(last - first) + 1);
        }

        return value => members[value] != isNegated;
    }

    private BackupException Invalid(string problem) => new($"--match '{Text}': {problem} [invalid-match]");
}
