using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Where container logs are sent.</summary>
public sealed record DockerLogging
{
    private static readonly ImmutableSortedDictionary<string, string> s_rotated =
        ImmutableSortedDictionary<string, string>.Empty.Add("max-file", "3").Add("max-size", "10m");

    /// <summary>The Docker logging driver. Default <c>json-file</c>.</summary>
    /// <example>journald</example>
    public string Driver { get; init; } = "json-file";

    /// <summary>The driver's options. Default: three files of 10 MB for <c>json-file</c> and <c>local</c>, and none for other drivers.</summary>
    /// <example>{ "max-size": "50m", "max-file": "5" }</example>
    public SettingsMap<string> Options { get; init; } = [];

    internal ImmutableSortedDictionary<string, string> Effective => Options.IsEmpty && Driver is "json-file" or "local" ? s_rotated : Options;
}
