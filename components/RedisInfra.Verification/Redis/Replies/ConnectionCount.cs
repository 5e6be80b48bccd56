namespace RedisInfra.Verification;

internal static class ConnectionCount
{
    /// <summary>Returns the connections that count towards <c>maxclients</c>.</summary>
    public static long Of(InfoReply info) =>
        (info.Number("connected_clients") ?? 0)
        + (info.Number("connected_slaves") ?? 0)
        + (info.Number("cluster_connections") ?? 0);
}
