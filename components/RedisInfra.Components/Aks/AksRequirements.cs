using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>What a new AKS cluster needs from its subscription. Azure reports a missing quota or role only after the update has begun.</summary>
internal sealed partial class AksRequirements(AksSettings settings)
{
    /// <summary>The vCPUs of the pools at their minimum size. Null if a VM size does not tell its vCPUs.</summary>
    public int? InitialVCpus => VCpus(settings.System, settings.System.Min) + VCpus(settings.User, settings.User.Min);

    /// <summary>The vCPUs of the pools at their maximum size, with the nodes that an upgrade adds. Null if a VM size does not tell its vCPUs.</summary>
    public int? PeakVCpus => VCpus(settings.System, PeakSystemNodes) + VCpus(settings.User, PeakUserNodes);

    /// <summary>The resource providers of the stack's resources, and of the machines and networks that AKS creates.</summary>
    public IEnumerable<string> Providers
    {
        get
        {
            var providers = new SortedSet<string>(StringComparer.Ordinal) { "Compute", "ContainerService", "ManagedIdentity", "Network" };
            if (settings.Prometheus.Enabled)
                providers.UnionWith(["AlertsManagement", "Insights", "Monitor"]);
            if (settings.Workspace is not null)
                providers.UnionWith(["Insights", "OperationalInsights"]);
            if (settings.Backups.Enabled)
                providers.UnionWith(["ContainerRegistry", "Storage"]);
            return providers.Select(name => $"Microsoft.{name}");
        }
    }

    private int PeakSystemNodes => settings.System.Max + (int)Math.Ceiling(settings.System.Max * AksProfiles.SystemSurgePercent / 100m);

    private int PeakUserNodes => settings.User.Max + AksProfiles.UserSurgeNodes;

    /// <summary>Returns the requirements as one note about the component <paramref name="name"/>.</summary>
    public SettingAdvice ToAdvice(string name)
    {
        var total = InitialVCpus is null ? "" : string.Create(CultureInfo.InvariantCulture, $"{InitialVCpus} vCPUs at first, and up to {PeakVCpus}, for ");
        var message = $"the new cluster needs quota in {settings.Location}, for the region and for each VM family: {total}"
            + $"{Nodes(settings.System, PeakSystemNodes)} and {Nodes(settings.User, PeakUserNodes)}. "
            + $"The identity that deploys needs {string.Join(", and ", Roles())}. These resource providers must be registered: {string.Join(", ", Providers)}. "
            + (settings.Prometheus is { Enabled: true, ActionGroups.IsEmpty: true } ? "The alerts notify no one until you add `prometheus.actionGroups`. " : "")
            + "See `Prepare the subscription` in docs/how-to/aks.md [aks-requirements]";
        return new(name, message, IsWarning: false);
    }

    private IEnumerable<string> Roles()
    {
        var createsGroup = settings.ResourceGroup is null || settings.Backups is { Enabled: true, Storage: null, ResourceGroup: null };
        yield return createsGroup ? "Contributor on the subscription" : $"Contributor on the resource group {settings.ResourceGroup}";
        if (settings.Backups is { Enabled: true, AssignRoles: true })
            yield return "Role Based Access Control Administrator for the backups' storage and registry";
        if (settings.Backups is { Enabled: true, Lock: true })
            yield return "User Access Administrator for the lock on the backups' storage";
        if (settings.AzureRbac)
            yield return "Role Based Access Control Administrator for the cluster";
        if (settings.Subnet is not null)
            yield return "Network Contributor and User Access Administrator on the subnet";
        if (settings.Workspace is not null || settings.Prometheus.Workspace is not null)
            yield return "Contributor on each workspace that the settings name";
        if (settings is { AzureRbac: false, AdminGroups.IsEmpty: false })
            yield return "membership in one of the `adminGroups`";
    }

    private static string Nodes(AksPool pool, int peak) => string.Create(CultureInfo.InvariantCulture, $"{pool.Min} to {peak} nodes of {pool.VmSize}");

    private static int? VCpus(AksPool pool, int nodes) =>
        SizePattern().Match(pool.VmSize) is { Success: true } size ? nodes * int.Parse(size.Groups["vcpus"].ValueSpan, CultureInfo.InvariantCulture) : null;

    // The number in a size's name is its vCPUs only from v3 on: Standard_D3_v2 has four. A constrained size, such as Standard_E8-4ds_v5, uses the quota of
    // the full one.
    [GeneratedRegex(@"^Standard_[a-z]+(?<vcpus>[0-9]{1,3})(-[0-9]+)?[a-z]*_v[3-9]\z", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SizePattern();
}
