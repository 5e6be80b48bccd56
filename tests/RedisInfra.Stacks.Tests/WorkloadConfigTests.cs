using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Stacks.Tests;

/// <summary>Workloads in a stack file.</summary>
public sealed class WorkloadConfigTests
{
    [Fact]
    public void Each_workload_is_read_with_its_own_targets()
    {
        var workloads = Read("""{ "session": {}, "cacheAside": { "deployments": ["cache"], "hitRate": 80, "latency": "5ms", "throughput": 10000 } }""");

        Assert.Equal([WorkloadKind.CacheAside, WorkloadKind.Session], workloads.Keys);
        var cache = workloads[WorkloadKind.CacheAside];
        Assert.Equal((80, TimeSpan.FromMilliseconds(5), 10_000, "cache"), (cache.HitRate, cache.Latency, cache.Throughput, cache.Deployments.Single()));
        Assert.Equal(new WorkloadSettings { Deployments = [] }.ToString(), workloads[WorkloadKind.Session].ToString());
    }

    [Theory]
    [InlineData("""{ "lok": {} }""", "lok", null, "`lock` ... [unknown-key]")]
    [InlineData("""{ "lock": { "hitRate": 80 } }""", "lock.hitRate", "80", "deployments, excess, latency, throughput ... [unknown-key]")]
    [InlineData("""{ "lock": { "deployments": ["cash"] } }""", "lock.deployments", """["cash"]""", "`cache` ... [unknown-value]")]
    [InlineData("""{ "cacheAside": { "hitRate": 101 } }""", "cacheAside.hitRate", "101", "1 ... 100 ... [out-of-range]")]
    [InlineData("""{ "queue": { "lost": -1 } }""", "queue.lost", "-1", "0 ... 1000000 ... [out-of-range]")]
    [InlineData("""{ "queue": { "latency": "0s" } }""", "queue.latency", "0s", "1ms ... 1m ... [out-of-range]")]
    [InlineData("""{ "queue": true }""", "queue", "true", "[wrong-type]")]
    public void An_invalid_workload_is_refused_with_its_path(string workloads, string path, string? found, string facts)
    {
        var error = Assert.Single(Assert.Throws<SettingsException>(() => Read(workloads)).Errors);
        Assert.Equal($"redisinfra:verification.workloads.{path}", error.Path);
        Assert.Equal(found, error.Found);
        MessageAssert.Verify(facts, error.Describe());
    }

    private static ImmutableSortedDictionary<WorkloadKind, WorkloadSettings> Read(string workloads) => SchemaCheckedConfig.Read(
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["redisinfra:deployments"] = """{ "cache": { "topology": { "kind": "standalone" }, "platform": { "kind": "local" } } }""",
            ["redisinfra:verification"] = $$"""{ "workloads": {{workloads}} }""",
        },
        FileSystem.Root,
        "test").Verification.Workloads;
}
