using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components.Local;

/// <summary>Describes a Command that writes files into a directory and then runs a script on them.</summary>
/// <param name="Name">The resource's name.</param>
/// <param name="Bundle">A <see cref="FileBundle"/>, which receives the verb as <c>$1</c>.</param>
internal sealed record LocalCommand(string Name, string Directory, Output<string> Bundle)
{
    public string CreateVerb { get; init; } = "create";

    public string UpdateVerb { get; init; } = "update";

    /// <summary>The shell command that undoes the create.</summary>
    public required string Delete { get; init; }

    /// <inheritdoc cref="EngineHints.Probe"/>
    public required string Probe { get; init; }

    public ImmutableArray<(string Name, Input<string> Value)> Environment { get; init; } = [];

    /// <summary>Under Pulumi, the Command runs again whenever one of these values changes.</summary>
    public ImmutableArray<Output<string>> RunsAgainAfter { get; init; } = [];
}
