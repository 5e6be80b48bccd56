using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Stacks;

/// <summary>The bundled Prometheus, which runs beside a stack's deployments.</summary>
internal sealed record PrometheusConfig
{
    /// <summary>Runs the bundled Prometheus and has it scrape this deployment. Off by default.</summary>
    public bool Enabled { get; init; }

    /// <summary>The loopback port of Prometheus. It must be the same for the whole stack. Default: 9090.</summary>
    public int Port { get; init; } = 9090;

    /// <summary>The URLs of the Alertmanagers that receive the alerts. They must be the same for the whole stack. Default: none, so no notifications are sent.</summary>
    /// <example>["http://alertmanager.example.com:9093"]</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ImmutableArray<string>? Alertmanagers { get; init; }
}
