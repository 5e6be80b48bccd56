namespace RedisInfra.Tests;

/// <summary>Marks test cases that share no port, name or fixture. They run in parallel in the test process, even within one class.</summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class IndependentAttribute : Attribute;
