using System.Diagnostics.CodeAnalysis;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The text that stands for a reference that is not known yet. An input that contains it reaches the engine as unknown. An update never has one.</summary>
internal static class Placeholder
{
    public const string Text = ReferenceAttribute.Unknown;

    public static bool IsIn([NotNullWhen(true)] string? text) => text?.Contains(Text, StringComparison.OrdinalIgnoreCase) == true;

    /// <summary>Returns a hash of a text, or a placeholder if the text has one, so that the hash is unknown too.</summary>
    public static string OrHash(string text, Func<string, string> hash) => IsIn(text) ? Text : hash(text);
}
