using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Monitoring: metrics, alerts and the bundled Prometheus, which the deployments of a stack share.</summary>
internal sealed record StackMonitoring : MonitoringSettings
{
    /// <summary>Whether the stack's bundled Prometheus scrapes this deployment. Default: no Prometheus runs.</summary>
    public PrometheusConfig Prometheus { get; init; } = new();
}
