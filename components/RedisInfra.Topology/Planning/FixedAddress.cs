namespace RedisInfra.Topology;

/// <summary>Explains the outputs of a deployment that <see cref="ExpectedShape.HasFixedAddress"/>.</summary>
internal static class FixedAddress
{
    public const string Outputs = "REDIS_URL, REDIS_HOST and REDIS_PORT";

    /// <summary>Returns the remedy, with the message's code.</summary>
    public static string RemedyFor(ExpectedShape shape)
    {
        var addresses = shape.Failover == FailoverMode.Sentinel ? "SENTINEL_ADDRS" : "REDIS_ADDRS";
        return $"Connect with {addresses} or the connection string, "
            + "or on Kubernetes set `platform.primaryService.enabled` [fixed-address]";
    }
}
