using System.Text.Json.Serialization;

namespace RedisInfra.Components;

/// <summary>When pods take what only a restart brings into force.</summary>
public enum UpdateStrategy
{
    /// <summary>At once, one after the other; a primary hands over before.</summary>
    [JsonStringEnumMemberName("rollingUpdate")]
    RollingUpdate,

    /// <summary>When somebody deletes them. What a running server takes is in force at once all the same.</summary>
    [JsonStringEnumMemberName("onDelete")]
    OnDelete,
}
