namespace RedisInfra.Tests;

/// <summary>Replaces the default time after which a test case fails as hung.</summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class TimeLimitAttribute(int seconds) : Attribute
{
    public int Seconds => seconds;
}
