namespace RedisInfra.Operations;

/// <summary>Why a live Kubernetes object differs from its manifest.</summary>
internal enum DifferenceCause
{
    /// <summary>Another tool than the one that deployed the object wrote the field.</summary>
    Edited,

    /// <summary>The field is as it was deployed, so the stack file or the release has changed since.</summary>
    NotApplied,

    /// <summary>The field or the object was deleted or never applied. Kubernetes keeps no trace of which.</summary>
    Missing,
}
