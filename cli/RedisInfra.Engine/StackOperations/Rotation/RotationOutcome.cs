namespace RedisInfra.Engine;

/// <summary>How a rotation ended.</summary>
internal enum RotationOutcome
{
    /// <summary>The nodes use the new secrets.</summary>
    Rotated,

    /// <summary>Nothing is rotated yet. The user must first take a step that was printed.</summary>
    Prepared,

    /// <summary>The embedded engine's update failed, and has reported why.</summary>
    Failed,
}
