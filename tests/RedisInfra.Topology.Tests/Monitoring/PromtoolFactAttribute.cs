namespace RedisInfra.Topology.Tests.Monitoring;

/// <summary>A fact that needs promtool. It is skipped if promtool is not installed, except in CI.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PromtoolFactAttribute : FactAttribute
{
    public PromtoolFactAttribute(Effort effort = Effort.Everyday) =>
        Skip = effort.WhyNot() ?? Programs.SkipReason("promtool");
}
