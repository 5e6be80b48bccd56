namespace RedisInfra.Operations;

/// <summary>Which deployments the preflight connects to.</summary>
internal enum LiveReads
{
    /// <summary>None, because the engine knows that it changes nothing.</summary>
    None,

    /// <summary>All, because the engine may also repair or replace nodes whose settings are unchanged.</summary>
    All,
}
