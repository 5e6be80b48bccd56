using System.Collections.Immutable;
using System.Text.Json.Serialization;
using RedisInfra.Components.Azure;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Azure Cache for Redis. Microsoft is retiring this service, so use it only for existing caches.</summary>
public sealed record CachePlatform : AzurePlatform
{
    /// <summary>The Azure cloud, which determines retirement dates and DNS names. Default: public.</summary>
    public AzureCloud Cloud { get; init; }

    /// <summary>Whether to try to create a cache although the service is being retired.</summary>
    public bool AcknowledgeRetirement { get; init; }

    /// <summary>Resource id of an existing cache that the stack takes over. Default: a new cache.</summary>
    public string? Existing { get; init; }

    /// <summary>Whether the cache also accepts connections without TLS, on port 6379. The outputs still name the TLS port. Default: no.</summary>
    /// <remarks>
    /// <para>Such clients send the access key and the data unencrypted. Production requires a reason in <c>waivers.tls</c>.</para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllowPlainText { get; init; }

    /// <summary>The major version of Redis. Only <c>6</c> is supported.</summary>
    public string RedisVersion { get; init; } = "6";

    /// <summary>Availability zones, such as <c>[1, 2, 3]</c>. Default: chosen by Azure.</summary>
    /// <example>[1, 2]</example>
    public SettingsList<int> Zones { get; init; } = [];

    /// <summary>The storage account for persistence. Required unless <c>persistence.mode</c> is <c>none</c>.</summary>
    public CacheStorage Storage { get; init; } = new();

    /// <summary>Places the cache in a dedicated subnet instead of using a private endpoint.</summary>
    public CacheInjection Injection { get; init; } = new();

    /// <summary>Memory per shard that is reserved and not available for data.</summary>
    public CacheReserve Reserve { get; init; } = new();

    /// <summary>IP address ranges that may connect when public access is on. Default: all.</summary>
    public SettingsList<CacheFirewallRule> Firewall { get; init; } = [];

    /// <summary>Weekly windows in which Azure may patch the cache. Default: any time.</summary>
    public SettingsList<MaintenanceWindow> Maintenance { get; init; } = [];

    /// <summary>Passive geo-replication to a secondary cache in another region. Default: none.</summary>
    public CacheGeo? Geo { get; init; }

    public override string Kind => "azure-cache";

    // Azure does not allow persistence together with geo-replication.
    internal override bool ForbidsPersistence => Geo is not null;

    internal override string? PlainTextSetting => AllowPlainText ? "platform.allowPlainText" : null;

    internal override CachePlan PlanOf(string deployment, RedisTopology topology, RedisSettings settings) =>
        new(deployment, topology, settings, this);

    protected override ServiceEndpoint Order(PlatformRequest request) =>
        new CacheResources(request, PlanOf(request.Name, request.Deployment.Topology, request.Settings)).Register();

    internal override IServiceReader ReaderOf(AzurePlan plan, Pulumi.InvokeOptions queries) => new CacheReader((CachePlan)plan, queries);
}
