namespace RedisInfra.Topology;

/// <summary>The deployment's metrics exporter and alerts. The exporter has its own user, which cannot read keys.</summary>
public record MonitoringSettings
{
    /// <summary>Whether an exporter runs. Off by default.</summary>
    /// <remarks>
    /// <para>
    /// <c>local</c> and Docker run one redis_exporter for each deployment, and Kubernetes runs one in every data and sentinel pod. <c>local</c> needs
    /// <c>prometheus-redis-exporter</c> or <c>redis_exporter</c> on the PATH. On Azure's managed services, this setting creates Azure Monitor alerts
    /// instead.
    /// </para>
    /// </remarks>
    public bool Enabled { get; init; }

    /// <summary>The exporter's port. Default: chosen by the platform.</summary>
    /// <remarks>
    /// <para>
    /// On <c>local</c> the default is 9121 for <c>standalone</c>, 9122 for <c>replication</c>, 9123 for <c>sentinel</c> and 9124 for <c>cluster</c>. On
    /// Kubernetes it is always 9121.
    /// </para>
    /// </remarks>
    [Between(SettingsRules.MinPort, SettingsRules.MaxPort, Because = SettingsRules.PortRangeReason)]
    public int? Port { get; init; }

    /// <summary>The slow log. It works with or without the exporter.</summary>
    public SlowLogSettings SlowLog { get; init; } = new();

    /// <summary>The latency monitor's threshold. A node records events that block it for at least this long (<c>LATENCY LATEST</c>). Default: 100 ms.</summary>
    [Between("1ms", "60s")]
    public TimeSpan Latency { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>The Prometheus alerts to generate, and their thresholds.</summary>
    public AlertSettings Alerts { get; init; } = new();

    /// <summary>A web UI to browse and edit keys, for development on Docker. It does not need the exporter.</summary>
    public UiSettings Ui { get; init; } = new();
}
