namespace RedisInfra.Tests;

/// <summary>The image that containers and pods run, unless a test is about a particular version.</summary>
internal static class TestImage
{
    /// <summary>Redis 8 from tests/images/build.sh, because users get Redis 8 by default. REDISINFRA_TEST_IMAGE names another image.</summary>
    public static string Name { get; } = Environment.GetEnvironmentVariable("REDISINFRA_TEST_IMAGE") ?? "redisinfra-test/redis:8";
}
