using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>The ports that a deployment listens on and the networks that may connect.</summary>
public sealed record NetworkingSettings
{
    /// <summary>The port of the first data node. Nodes that share a host use the following ports. Default: depends on the platform and topology.</summary>
    /// <remarks>
    /// <para>
    /// On <c>local</c> the default is 6379 for <c>standalone</c>, 6390 for <c>replication</c>, 6380 for <c>sentinel</c> and 7001 for <c>cluster</c>. A
    /// cluster node's bus listens 10000 above its port, and must not exceed 65535.
    /// </para>
    /// </remarks>
    [Between(SettingsRules.MinPort, SettingsRules.MaxPort, Because = SettingsRules.PortRangeReason)]
    public int? Port { get; init; }

    /// <summary>The port of the first sentinel. Default: chosen by the platform.</summary>
    /// <remarks>
    /// <para>On <c>local</c> the default is 26379.</para>
    /// </remarks>
    [Between(SettingsRules.MinPort, SettingsRules.MaxPort, Because = SettingsRules.PortRangeReason)]
    public int? SentinelPort { get; init; }

    /// <summary>
    /// CIDR blocks, such as <c>10.20.0.0/16</c>, whose clients may connect in addition to those that the platform already allows. Rejected if the
    /// platform cannot filter by source address. Default: none.
    /// </summary>
    /// <remarks>
    /// <para>On Kubernetes, use it for clients outside the cluster. With Cilium, a CIDR block matches no pod by default.</para>
    /// </remarks>
    /// <example>["10.20.0.0/16"]</example>
    public SettingsList<string> Allow { get; init; } = [];
}
