namespace RedisInfra.Tests;

/// <summary>A theory that needs no server, but is too slow for a plain run.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class CiTheoryAttribute : TheoryAttribute
{
    public CiTheoryAttribute() => Skip = Effort.Ci.WhyNot();
}
