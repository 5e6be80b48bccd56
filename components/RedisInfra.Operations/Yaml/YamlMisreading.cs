using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Finds valid YAML that is not what its author sees. No message quotes the text, because it may be a secret.</summary>
internal static class YamlMisreading
{
    /// <summary>Describes the first invisible character in the text. Null if there is none.</summary>
    public static string? DescribeInvisible(string text) => text.Where(InvisibleCharacters.Contains).Select(character => character switch
    {
        '\0' => "the line has the invisible character U+0000: save the file as UTF-8 [yaml-invisible-character]",
        '\u00A0' => "the line has a no-break space (U+00A0): replace it with an ordinary space [yaml-invisible-character]",
        _ => $"the line has the invisible character {InvisibleCharacters.CodeOf(character)}: delete it, or type the line again [yaml-invisible-character]",
    }).FirstOrDefault();

    /// <summary>Describes why a valid scalar is not the text that its author sees. Null if it is.</summary>
    /// <param name="isPlain">Whether the scalar has no quotes.</param>
    public static string? DescribeMisread(string value, bool isPlain) => value switch
    {
        _ when value.Contains('\uFFFD', StringComparison.Ordinal) => "the line has a character that is not UTF-8: save the file as UTF-8 [yaml-encoding]",
        _ when !isPlain || value.Length == 0 => null,
        ['“' or '„' or '‘', .., '”' or '“' or '’'] when value.AsSpan(1, value.Length - 2).IndexOfAny("“”‘") < 0 =>
            "the line has typographic quotes, which would become part of the value: replace them with \" or ' [yaml-typographic-quotes]",
        // Inside a value, such a character may be intended, unless it stands for the space after a key.
        _ => DescribeInvisible(string.Concat(value.Where((_, i) => i == 0 || i == value.Length - 1 || value[i - 1] == ':'))),
    };
}
