namespace RedisInfra.Topology;

/// <summary>Reports a size or a duration that a C# program wrote as text. The stack trace stands in for the setting's path.</summary>
internal static class InvalidText
{
    public static FormatException Error(string text, string explanation) =>
        new(InvisibleCharacters.Reveal(MessageCode.Append($"\"{text}\" {explanation}", "wrong-type")));
}
