using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>The result of a preview, update or destroy that the Pulumi CLI ran.</summary>
internal sealed record PulumiResult
{
    public bool Succeeded { get; init; }

    /// <summary>The steps that a preview planned, or that an update finished.</summary>
    public ImmutableArray<PulumiStep> Steps { get; init; } = [];

    /// <summary>The messages of the program and the providers. The severity is <c>info</c>, <c>warning</c> or <c>error</c>.</summary>
    public ImmutableArray<(string Severity, string Message)> Diagnostics { get; init; } = [];

    /// <summary>The CLI's own error output. Empty if it went to the terminal.</summary>
    public string Error { get; init; } = "";

    public IEnumerable<string> Messages(string severity) => Diagnostics.Where(d => d.Severity == severity).Select(d => d.Message);
}
