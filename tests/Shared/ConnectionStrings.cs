namespace RedisInfra.Tests;

internal static class ConnectionStrings
{
    /// <summary>Overrides the product's timeout of one second, which suits a failover but not a busy test machine.</summary>
    public static string WithLongTimeouts(string connectionString) => $"{connectionString},connectTimeout=20000,syncTimeout=20000,asyncTimeout=20000";
}
