using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Plans a deployment without validating it, for the tests of a guard.</summary>
internal static class Planned
{
    public static ResolvedDeployment Of(string name, RedisTopology topology, RedisPlatform platform, RedisSettings settings) =>
        new(name, topology, platform, settings) { Plan = platform.Plan(name, new() { Topology = topology, Platform = platform, Settings = settings }), Verify = true };
}
