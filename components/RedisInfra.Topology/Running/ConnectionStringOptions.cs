namespace RedisInfra.Topology;

/// <summary>The StackExchange.Redis options that the output <c>connectionString</c> and RedisInfra.Client have in common.</summary>
internal static class ConnectionStringOptions
{
    /// <summary>Keeps trying if Redis is down when the application starts.</summary>
    public const string Always = "abortConnect=false";

    /// <summary>
    /// Recovers quickly from a failover. Queued commands wait for the failed server until <c>syncTimeout</c> (5 s by default). Without sentinels, the
    /// client finds the new primary only after <c>configCheckSeconds</c> (60 by default).
    /// </summary>
    public const string Failover = "syncTimeout=1000,configCheckSeconds=1";

    /// <summary>Turns off the library's own channel and key, which a user with key and channel patterns may not access.</summary>
    public const string RestrictedUser = "configChannel=,tiebreaker=";
}
