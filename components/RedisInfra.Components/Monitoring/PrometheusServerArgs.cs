using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="PrometheusServer"/>.</summary>
public sealed class PrometheusServerArgs : ResourceArgs
{
    /// <summary>The deployments to monitor, with monitoring enabled. All must run on <c>local</c> or on one Docker daemon. The server runs there too.</summary>
    public SettingsList<Redis> Deployments { get; init; } = [];

    /// <summary>The loopback port that the server listens on. Default: 9090.</summary>
    public int Port { get; init; } = 9090;

    /// <summary>The URLs of the Alertmanagers that receive the alerts, such as <c>http://127.0.0.1:9093</c>. Default: none.</summary>
    public SettingsList<string> Alertmanagers { get; init; } = [];
}
