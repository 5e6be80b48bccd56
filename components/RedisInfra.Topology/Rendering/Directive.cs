using System.Runtime.CompilerServices;

namespace RedisInfra.Topology;

/// <summary>A line of redis.conf or sentinel.conf.</summary>
/// <param name="Name">The directive.</param>
/// <param name="Value">Its value, unquoted, in the form in which <c>CONFIG GET</c> prints it where it is verifiable.</param>
/// <param name="Verifiable">Whether <c>CONFIG GET</c> must print exactly this value after it is applied.</param>
internal sealed record Directive(string Name, string Value, bool Verifiable = true)
{
    /// <summary>Whether white space is part of the value. Otherwise it separates several values.</summary>
    public bool IsOneWord { get; init; }

    public override string ToString() => Render([this])[..^1];

    public static string Render(IEnumerable<Directive> directives)
    {
        var text = new DefaultInterpolatedStringHandler(0, 0); // uses a pooled buffer
        foreach (var directive in directives)
        {
            foreach (var part in (ReadOnlySpan<string>)[directive.Name, " ", directive.Quote, directive.Value, directive.Quote, "\n"])
                text.AppendLiteral(part);
        }

        return text.ToStringAndClear();
    }

    private string Quote => IsOneWord || Value.Length == 0 || Value.Contains('{', StringComparison.Ordinal) ? "\"" : "";
}
