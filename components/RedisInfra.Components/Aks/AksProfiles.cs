using System.Globalization;
using Pulumi;
using Pulumi.AzureNative.ContainerService;
using Pulumi.AzureNative.ContainerService.Inputs;
using UpgradeChannel = Pulumi.AzureNative.ContainerService.UpgradeChannel;

namespace RedisInfra.Components;

/// <summary>Builds the profiles and node pool arguments of an AKS cluster.</summary>
internal static class AksProfiles
{
    /// <summary>The label of the Kubernetes nodes in a Redis pool.</summary>
    public const string PoolLabel = "redisinfra/pool";

    /// <summary>The tag that marks a resource as created for this cluster.</summary>
    public const string ClusterTag = "redisinfra-cluster";

    public const string DefaultPoolName = "redis";

    public const string SystemPoolName = "system";

    /// <summary>The nodes that an upgrade adds to the system pool, as a percentage of its size. Azure rounds up.</summary>
    public const int SystemSurgePercent = 33;

    /// <summary>The nodes that an upgrade adds to a Redis pool.</summary>
    public const int UserSurgeNodes = 1;

    private const string SystemTaint = "CriticalAddonsOnly=true:NoSchedule";
    private const int DrainMinutes = 30;
    private const int NodeStartMinutes = 15;
    private const int LongestPrefix = 54;

    private static string SystemSurge => string.Create(CultureInfo.InvariantCulture, $"{SystemSurgePercent}%");

    public static string NameOf(AksPool pool) => pool.Name ?? DefaultPoolName;

    /// <summary>Returns how long Azure may take to replace all nodes of a pool.</summary>
    public static TimeSpan LongestUpgradeOf(AksPool pool) => TimeSpan.FromMinutes((pool.Max + UserSurgeNodes) * (DrainMinutes + NodeStartMinutes));

    public static InputMap<string> Tags(AksSettings settings)
    {
        var tags = new InputMap<string> { [ClusterTag] = settings.Name };
        foreach (var (key, value) in settings.Tags)
        {
            tags[key] = value;
        }

        return tags;
    }

    /// <summary>Turns a name into a DNS prefix for the API server: at most 54 letters, digits and hyphens.</summary>
    public static string DnsPrefix(string name)
    {
        var prefix = name.Replace('_', '-');
        return prefix[..Math.Min(prefix.Length, LongestPrefix)].TrimEnd('-');
    }

    public static ManagedClusterAgentPoolProfileArgs System(AksSettings settings)
    {
        var args = new ManagedClusterAgentPoolProfileArgs
        {
            Name = SystemPoolName,
            Mode = AgentPoolMode.System,
            Type = AgentPoolType.VirtualMachineScaleSets,
            OsType = OSType.Linux,
            OsSKU = OSSKU.AzureLinux,
            VmSize = settings.System.VmSize,
            EnableAutoScaling = true,
            Count = settings.System.Min,
            MinCount = settings.System.Min,
            MaxCount = settings.System.Max,
            AvailabilityZones = Zones(settings.System),
            NodeTaints = { SystemTaint },
            UpgradeSettings = new AgentPoolUpgradeSettingsArgs { MaxSurge = SystemSurge },
        };
        if (settings.Subnet is { } subnet)
        {
            args.VnetSubnetID = subnet;
        }

        return args;
    }

    /// <summary>Returns <see cref="System"/> as the body of the pool's own request. It has no count, which is the autoscaler's.</summary>
    public static Dictionary<string, object> SystemAtVersion(AksSettings settings)
    {
        var properties = new Dictionary<string, object>
        {
            ["orchestratorVersion"] = settings.Version!,
            ["mode"] = "System",
            ["type"] = "VirtualMachineScaleSets",
            ["osType"] = "Linux",
            ["osSKU"] = "AzureLinux",
            ["vmSize"] = settings.System.VmSize,
            ["enableAutoScaling"] = true,
            ["minCount"] = settings.System.Min,
            ["maxCount"] = settings.System.Max,
            ["availabilityZones"] = Zones(settings.System),
            ["nodeTaints"] = new[] { SystemTaint },
            ["upgradeSettings"] = new Dictionary<string, object> { ["maxSurge"] = SystemSurge },
        };
        if (settings.Subnet is { } subnet)
        {
            properties["vnetSubnetID"] = subnet.Value;
        }

        return properties;
    }

    public static AgentPoolArgs User(AksSettings settings, AksPool pool, Input<string> group, Input<string> cluster)
    {
        var args = new AgentPoolArgs
        {
            AgentPoolName = NameOf(pool),
            ResourceGroupName = group,
            ResourceName = cluster,
            Mode = AgentPoolMode.User,
            Type = AgentPoolType.VirtualMachineScaleSets,
            OsType = OSType.Linux,
            OsSKU = OSSKU.AzureLinux,
            VmSize = pool.VmSize,
            EnableAutoScaling = true,
            Count = pool.Min,
            MinCount = pool.Min,
            MaxCount = pool.Max,
            AvailabilityZones = Zones(pool),
            NodeLabels = { [PoolLabel] = "redis" },
            // Upgrade one node at a time, and allow enough drain time for a switchover.
            UpgradeSettings = new AgentPoolUpgradeSettingsArgs { MaxSurge = UserSurgeNodes.ToString(CultureInfo.InvariantCulture), DrainTimeoutInMinutes = DrainMinutes },
            Tags = Tags(settings),
            // The cluster's version upgrades only the control plane.
            OrchestratorVersion = settings.Version is { } version ? (Input<string>)version : null,
        };
        if (settings.Subnet is { } subnet)
        {
            args.VnetSubnetID = subnet;
        }

        return args;
    }

    /// <summary>Returns the arguments of a pool that takes no new pods. The autoscaler removes its nodes as they become empty.</summary>
    public static AgentPoolArgs Retiring(AksSettings settings, AksPool pool, Input<string> group, Input<string> cluster)
    {
        var args = User(settings, pool, group, cluster);
        args.MinCount = 0;
        args.NodeTaints.Add("redisinfra/retiring=true:NoSchedule");
        return args;
    }

    // These cluster-internal ranges rarely overlap with a user's own networks.
    public static ContainerServiceNetworkProfileArgs Network() => new()
    {
        NetworkPlugin = NetworkPlugin.Azure,
        NetworkPluginMode = NetworkPluginMode.Overlay,
        NetworkDataplane = NetworkDataplane.Cilium,
        NetworkPolicy = NetworkPolicy.Cilium,
        LoadBalancerSku = LoadBalancerSku.Standard,
        PodCidr = "10.244.0.0/16",
        ServiceCidr = "172.16.0.0/16",
        DnsServiceIP = "172.16.0.10",
    };

    public static ManagedClusterPropertiesAutoScalerProfileArgs AutoScaler() => new()
    {
        BalanceSimilarNodeGroups = "true",
        Expander = Expander.Least_waste,
        SkipNodesWithLocalStorage = "false",
        SkipNodesWithSystemPods = "true",
    };

    public static ManagedClusterAutoUpgradeProfileArgs Upgrades(AksSettings settings) => new()
    {
        UpgradeChannel = settings.Upgrades switch
        {
            AksUpgrades.Stable => UpgradeChannel.Stable,
            AksUpgrades.Rapid => UpgradeChannel.Rapid,
            AksUpgrades.None => UpgradeChannel.None,
            _ => UpgradeChannel.Patch,
        },
        NodeOSUpgradeChannel = NodeOSUpgradeChannel.NodeImage,
    };

    public static MaintenanceWindowArgs Window(MaintenanceWindow window) => new()
    {
        DurationHours = window.Hours,
        StartTime = string.Create(CultureInfo.InvariantCulture, $"{window.StartHour:00}:00"),
        UtcOffset = "+00:00",
        Schedule = new ScheduleArgs
        {
            Weekly = new WeeklyScheduleArgs { DayOfWeek = window.Day.ToString(), IntervalWeeks = 1 },
        },
    };

    /// <summary>Adds the arguments that only some settings need.</summary>
    public static void Optional(AksSettings settings, ManagedClusterArgs args)
    {
        if (settings.Version is { } version)
        {
            args.KubernetesVersion = version;
        }

        if (!settings.AuthorizedRanges.IsEmpty)
        {
            args.ApiServerAccessProfile = new ManagedClusterAPIServerAccessProfileArgs
            {
                AuthorizedIPRanges = settings.AuthorizedRanges.ToArray(),
            };
        }

        if (settings.UsesEntra)
        {
            args.AadProfile = new ManagedClusterAADProfileArgs
            {
                Managed = true,
                AdminGroupObjectIDs = settings.AdminGroups.ToArray(),
                EnableAzureRBAC = settings.AzureRbac ? (Input<bool>)true : null,
            };
            args.DisableLocalAccounts = settings.LocalAccounts != true;
        }

        if (settings.Prometheus.Enabled)
        {
            args.AzureMonitorProfile = new ManagedClusterAzureMonitorProfileArgs
            {
                Metrics = new ManagedClusterAzureMonitorProfileMetricsArgs { Enabled = true },
            };
        }

        if (settings.Workspace is { } workspace)
        {
            args.AddonProfiles["omsagent"] = new ManagedClusterAddonProfileArgs
            {
                Enabled = true,
                Config = { ["logAnalyticsWorkspaceResourceID"] = workspace, ["useAADAuth"] = "true" },
            };
        }
    }

    public static string[] Zones(AksPool pool) => [.. pool.Zones.Select(z => z.ToString(CultureInfo.InvariantCulture))];
}
