namespace RedisInfra.Tests;

/// <summary>A test that needs no server, but is too slow for a plain run.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class CiFactAttribute : FactAttribute
{
    public CiFactAttribute() => Skip = Effort.Ci.WhyNot();
}
