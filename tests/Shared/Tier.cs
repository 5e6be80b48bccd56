namespace RedisInfra.Tests;

/// <summary>How often a test runs. Each tier includes the earlier ones.</summary>
internal enum Tier
{
    /// <summary>Before every commit: the rules, and the common paths on one machine.</summary>
    Everyday,

    /// <summary>Before every merge: what users do, and what protects their data.</summary>
    Ci,

    /// <summary>Before a release: other topologies and servers, and rare faults.</summary>
    Thorough,
}
