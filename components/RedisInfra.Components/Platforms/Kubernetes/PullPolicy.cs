using System.Text.Json.Serialization;

namespace RedisInfra.Components;

/// <summary>When a host pulls an image.</summary>
public enum PullPolicy
{
    /// <summary>Where it has none of that name.</summary>
    [JsonStringEnumMemberName("ifNotPresent")]
    IfNotPresent,

    /// <summary>Asks the registry each time, so that nobody starts what another namespace was allowed to pull.</summary>
    Always,

    /// <summary>Never: the image was put there.</summary>
    Never,
}
