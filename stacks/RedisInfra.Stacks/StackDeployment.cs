using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>A deployment of the stack file, to which a program adds references. Return a copy in which only references differ, as outputs.</summary>
/// <param name="Name">The deployment's name in the stack file.</param>
/// <param name="Platform">The platform with the stack file's settings.</param>
/// <param name="Settings">The stack file's other settings.</param>
public sealed record StackDeployment(string Name, RedisPlatform Platform, RedisSettings Settings);
