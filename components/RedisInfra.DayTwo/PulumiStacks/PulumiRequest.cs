using System.Collections.Immutable;

namespace RedisInfra.DayTwo;

/// <summary>A preview, update or destroy for the Pulumi CLI to run.</summary>
/// <param name="Arguments">The command and its flags, without the stack.</param>
internal sealed record PulumiRequest(string Stack, ImmutableArray<string> Arguments)
{
    /// <summary>Receives Pulumi's progress. If null, Pulumi uses this process's terminal and may ask for confirmation.</summary>
    public TextWriter? Output { get; init; }

    /// <summary>The text of a stack file to use for this run only. Null for the project's own file.</summary>
    public string? StackFile { get; init; }

    /// <summary>Environment variables for the program.</summary>
    public ImmutableDictionary<string, string> Environment { get; init; } = [];
}
