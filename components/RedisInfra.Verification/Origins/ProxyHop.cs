namespace RedisInfra.Verification;

/// <summary>Where a client's proxy of the primary Service runs. The later members weigh more.</summary>
internal enum ProxyHop
{
    /// <summary>The client does not connect to a proxy itself.</summary>
    None,
    SameMachine,
    Unknown,
    OtherMachine,
}
