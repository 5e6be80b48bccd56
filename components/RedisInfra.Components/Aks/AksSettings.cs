using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Settings of a new or existing AKS cluster for Redis.</summary>
public sealed record AksSettings
{
    /// <summary>The cluster's name. Default: <c>redis</c>.</summary>
    public string Name { get; init; } = "redis";

    /// <summary>The resource group. Default: one named after the cluster.</summary>
    [Reference(IsGuarded = true)]
    public SettingsText? ResourceGroup { get; init; }

    /// <summary>Whether to use an existing cluster. It is never changed. Give its name and resource group, and for backups or alerts its region.</summary>
    public bool Existing { get; init; }

    /// <summary>The region, such as <c>swedencentral</c>, with three availability zones.</summary>
    [Reference(IsGuarded = true)]
    public SettingsText Location { get; init; } = "";

    /// <summary>
    /// The Kubernetes version, such as <c>1.35</c>. The <see cref="AksUpgrades.Patch"/> channel installs its patches. A patch version, such as <c>1.35.2</c>,
    /// needs the <see cref="AksUpgrades.None"/> channel. Default: chosen by Azure.
    /// </summary>
    /// <remarks>
    /// <para>
    /// A new version upgrades the control plane, then the system pool, and then replaces the nodes of the Redis pool one at a time. Raise it by one
    /// minor version in each update. Azure supports a minor version for about a year.
    /// </para>
    /// </remarks>
    public string? Version { get; init; }

    /// <summary>The system node pool, which runs the cluster's own services. Default: 3 to 5 of Standard_D2ds_v5.</summary>
    public AksPool System { get; init; } = new() { VmSize = "Standard_D2ds_v5", Max = 5 };

    /// <summary>The node pool that runs Redis. Default: 3 to 9 of Standard_E4ds_v5.</summary>
    public AksPool User { get; init; } = new();

    /// <summary>
    /// The previous Redis pool, while its pods move to the pool in <see cref="User"/>. It takes no new pods, and shrinks to zero nodes once it is drained.
    /// Default: none.
    /// </summary>
    public AksPool? Retiring { get; init; }

    /// <summary>Resource id of a subnet for the nodes. Default: AKS creates a network.</summary>
    /// <remarks>
    /// <para>The network and its peers must not use 172.16.0.0/16 or 10.244.0.0/16, which the cluster's Services and pods have.</para>
    /// </remarks>
    [Reference(Placeholder = ReferenceAttribute.UnknownSubnet, IsGuarded = true)]
    public SettingsText? Subnet { get; init; }

    /// <summary>Public IPv4 addresses or CIDR blocks that may reach the API server. Default: all.</summary>
    [Reference]
    public SettingsTextList AuthorizedRanges { get; init; } = [];

    /// <summary>Object ids of Entra groups that administer the cluster; kubeconfigs then need <c>kubelogin</c>. Default: none.</summary>
    /// <remarks>
    /// <para>
    /// Without <see cref="AzureRbac"/>, the identity that deploys must be in one of the groups.
    /// <c>az aks install-cli</c> installs <c>kubelogin</c>, which uses the Azure CLI's sign-in.
    /// Without the Azure CLI, set <c>AAD_LOGIN_METHOD</c> to <c>workloadidentity</c>, <c>spn</c> or <c>msi</c>, with that mode's <c>AZURE_*</c> variables.
    /// </para>
    /// </remarks>
    [Reference]
    public SettingsTextList AdminGroups { get; init; } = [];

    /// <summary>
    /// Whether everyone signs in with Entra, and Azure roles grant access to the cluster. The kubeconfig then holds no credential, and needs
    /// <c>kubelogin</c>. Default: off.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The identity that first deploys this setting must be allowed to assign roles, and gets the role Azure Kubernetes Service RBAC Cluster Admin.
    /// Azure cannot turn Entra sign-in off again.
    /// </para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AzureRbac { get; init; }

    /// <summary>
    /// Whether the cluster accepts its own certificates, which bypass Entra. Default: off with <see cref="AzureRbac"/> or <see cref="AdminGroups"/>, and
    /// otherwise on.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Turning this off does not revoke the certificates that were handed out. To revoke them, run <c>az aks rotate-certs</c>, which restarts the nodes.
    /// </para>
    /// </remarks>
    public bool? LocalAccounts { get; init; }

    /// <summary>
    /// The reason why any address may reach the API server while the cluster accepts its own certificates. Without a reason, production refuses such a
    /// cluster.
    /// </summary>
    /// <example>the pipeline has no fixed address, and cannot use Entra yet</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? OpenBecause { get; init; }

    /// <summary>Azure's managed Prometheus. Default: off.</summary>
    public AksPrometheus Prometheus { get; init; } = new();

    /// <summary>The storage, registry and identity for scheduled backups. Default: off.</summary>
    public AksBackups Backups { get; init; } = new();

    /// <summary>Resource id of a Log Analytics workspace, in the cluster's region, for container and control plane logs. Default: none.</summary>
    [Reference]
    public SettingsText? Workspace { get; init; }

    /// <summary>The weekly window in which AKS may upgrade the cluster. Default: Sunday from 02:00 UTC, 4 hours.</summary>
    public MaintenanceWindow Maintenance { get; init; } = new() { Day = DayOfWeek.Sunday, StartHour = 2, Hours = 4 };

    /// <summary>The channel for automatic Kubernetes upgrades. Default: patches.</summary>
    public AksUpgrades Upgrades { get; init; }

    /// <summary>Tags for all resources.</summary>
    [Reference]
    public SettingsTextMap Tags { get; init; } = [];

    /// <summary>
    /// Whether Pulumi refuses to delete or replace the cluster, its resource group and the Redis pool. Azure deletes the disks of all volumes with the
    /// cluster, so all Redis data in it is lost. On by default.
    /// </summary>
    public bool Protect { get; init; } = true;

    /// <summary>The name of the resource group in use.</summary>
    public string GroupName => ResourceGroup ?? $"{Name}-group";

    internal bool UsesEntra => AzureRbac || !AdminGroups.IsEmpty;
}
