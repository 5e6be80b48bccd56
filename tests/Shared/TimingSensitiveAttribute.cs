namespace RedisInfra.Tests;

/// <summary>Marks tests that a busy machine would fail. They run last and one at a time, so each adds its full duration to the run.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class TimingSensitiveAttribute : Attribute;
