namespace RedisInfra.Operations;

/// <summary>What an update of a running deployment does to its gateway for external clients.</summary>
internal enum GatewayChange
{
    None,
    Added,
    Restarted,

    /// <summary>Its names or ports change.</summary>
    Moved,
    Removed,
}
