using System.Collections.Immutable;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Azure Managed Redis, the service to use for new deployments on Azure.</summary>
public sealed record ManagedRedisPlatform : AzurePlatform
{
    /// <summary>The family of SKUs to choose from. Default: balanced.</summary>
    public PerformanceFamily Performance { get; init; }

    /// <summary>How the shards are exposed to clients. Default: <c>OSSCluster</c> with shards, <c>NoCluster</c> without.</summary>
    public ManagedClustering? ClusteringPolicy { get; init; }

    /// <summary>The Redis modules to enable. They cannot be changed later, because that would delete the data.</summary>
    public SettingsList<ManagedModule> Modules { get; init; } = [];

    /// <summary>How often snapshots are written with <c>persistence.mode: rdb</c>. Default: hourly.</summary>
    public ManagedSnapshots Snapshots { get; init; }

    /// <summary>Resource id of an existing service that the stack takes over, with its database. Default: a new service.</summary>
    public string? Existing { get; init; }

    /// <summary>The active geo-replication group to join. Default: none.</summary>
    public ManagedGeo? Geo { get; init; }

    /// <summary>Your own key for encrypting the service's disks. Default: keys managed by Azure.</summary>
    public CustomerManagedKey? CustomerManagedKey { get; init; }

    /// <summary>Maintenance windows. They are refused because the provider's API version does not support them (M17).</summary>
    public SettingsList<MaintenanceWindow> Maintenance { get; init; } = [];

    public override string Kind => "azure-managed-redis";

    // Azure does not allow persistence together with geo-replication.
    internal override bool ForbidsPersistence => Geo is not null;

    public override IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings) =>
        base.Validate(topology, settings).Concat(Takeover.Validate(PlanOf("deployment", topology, settings)));

    internal override ManagedRedisPlan PlanOf(string deployment, RedisTopology topology, RedisSettings settings) =>
        new(deployment, topology, settings, this);

    protected override ServiceEndpoint Order(PlatformRequest request) =>
        new ManagedRedisResources(request, PlanOf(request.Name, request.Deployment.Topology, request.Settings)).Register();

    internal override bool OffersDrill(DrillKind drill) => false;

    internal override IServiceReader ReaderOf(AzurePlan plan, Pulumi.InvokeOptions queries) => new ManagedRedisReader((ManagedRedisPlan)plan, queries);
}
