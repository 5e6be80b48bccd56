namespace RedisInfra.Tests;

/// <summary>The image that containers and pods run, where a test isn't about a version.</summary>
internal static class TestImage
{
    /// <summary>One of tests/images/build.sh; REDISINFRA_TEST_IMAGE names another.</summary>
    public static string Name { get; } = Environment.GetEnvironmentVariable("REDISINFRA_TEST_IMAGE") ?? "redisinfra-test/redis:7.0";
}
