using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components.Azure;

/// <summary>
/// A deployment translated into the options of an Azure service. It is plain data and may be invalid. The service's rules validate it before any resource is
/// registered.
/// </summary>
internal abstract record AzurePlan(string Deployment, RedisTopology Topology, RedisSettings Settings, AzurePlatform Platform)
{
    private const int HashLength = 8;

    // Unplanned failovers take 10 to 15 s (Learn, azure/azure-cache-for-redis/cache-failover).
    private static readonly TimeSpan s_detection = TimeSpan.FromSeconds(15);

    /// <summary>The minimum TLS version.</summary>
    public string TlsVersion { get; } = "1.2";

    /// <summary>How long creating the service may take. Both services take from minutes to hours (R17).</summary>
    public TimeSpan CreateTimeout { get; init; } = TimeSpan.FromMinutes(180);

    /// <summary>The shape that the topology asks for.</summary>
    public ExpectedShape RequestedShape => Topology.Shape(Settings);

    /// <summary>Whether clients expect a Redis Cluster.</summary>
    public bool Sharded => RequestedShape.Slots > 0;

    /// <summary>Whether a replica can take over.</summary>
    public bool Replicated => RequestedShape.ReplicasPerPrimary > 0;

    /// <summary>The service's name.</summary>
    public string ServiceName => Platform.Name ?? DerivedName();

    /// <summary>The length of the longest name that the service may have.</summary>
    public virtual int LongestName => 63;

    /// <summary>The resource group's name.</summary>
    public string GroupName => Platform.ResourceGroup ?? DefaultGroupOf(ServiceName);

    /// <summary>The name and group under which Azure has the service.</summary>
    public ServiceLocator Locator => new(GroupName, ServiceName);

    /// <summary>The resource id of the service that the stack takes over. Null for a new service.</summary>
    public abstract string? ExistingId { get; }

    /// <summary>Whether the settings give clients a way to the service. If not, it needs a private endpoint from before the takeover.</summary>
    public virtual bool ProvidesAccess => Platform.Network.PublicAccess || Platform.Network.Subnet is not null;

    /// <summary>The name of the private endpoint that the stack creates.</summary>
    public string EndpointName => $"{ServiceName}-endpoint";

    /// <summary>The Entra identities whose assignments the stack creates.</summary>
    public IEnumerable<EntraAssignment> NewAssignments => Platform.Access.Entra.Where(identity => !identity.Existing);

    /// <summary>Names the resources that inherit the service's lock. A name changes if an update deletes or replaces its resource.</summary>
    public virtual IEnumerable<string> LockedParts =>
    [
        .. NewAssignments.Select(identity => $"access-{identity.Name}"),
        .. Platform.Diagnostics.IsSet ? ["diagnostics"] : Array.Empty<string>(),
        .. Platform.Network.Subnet is { } subnet ? [$"endpoint-{Placeholder.OrHash(subnet, text => Digest.Of(text)[..6])}"] : Array.Empty<string>(),
    ];

    /// <summary>
    /// The object ids of the Entra identities that may write, as verification must. Those with a custom policy are left out, because it may forbid writes. Null
    /// if access keys are on.
    /// </summary>
    public ImmutableArray<string>? Writers => Platform.Access.Keys
        ? null
        : Platform.Access.Entra.Where(e => e.Policy is null or "default" or "Data Owner" or "Data Contributor")
            .Select(e => e.ObjectId.Value)
            .ToImmutableArray();

    /// <summary>Azure's name for the SKU, or null if no SKU fits.</summary>
    public abstract string? SkuName { get; }

    /// <summary>Explains why this SKU was chosen.</summary>
    public abstract string SkuReason { get; }

    /// <summary>The private DNS zone for the service's private endpoints.</summary>
    public abstract string DnsZone { get; init; }

    /// <summary>The values that the management API must report once the service runs, by property path.</summary>
    public abstract ImmutableSortedDictionary<string, string> Expected { get; }

    /// <inheritdoc cref="ArgumentNames.ThrowIfErrors"/>
    public void ThrowIfErrors(IEnumerable<SettingError> errors) => (Platform.Names ?? new(Deployment, args: null)).ThrowIfErrors(errors);

    /// <summary>Returns the name of the resource group that the stack creates for a service.</summary>
    public static string DefaultGroupOf(string service) => $"{service}-group";

    /// <summary>Returns the validation errors.</summary>
    public abstract IEnumerable<SettingError> Errors();

    /// <summary>Returns notes and warnings about valid settings.</summary>
    public virtual IEnumerable<SettingAdvice> Advice()
    {
        if (Platform is { Lock: true, Protect: false })
            yield return new("platform.lock", AzureLock.Lingers, IsWarning: false);
    }

    /// <summary>Adds the service's failure detection time and expected properties to the component's plan.</summary>
    public RedisPlan Complete(RedisPlan plan) => plan with
    {
        Shape = plan.Shape with { Detection = Replicated ? s_detection : TimeSpan.Zero },
        Facts = string.Concat(Expected.Select(e => $"{e.Key}={e.Value}\n")),
    };

    // A service's host name must be unique in the whole cloud, and two stacks can have a deployment of the same name.
    private string DerivedName()
    {
        var seed = string.Join('/', Platform.Stack, Platform.ResourceGroup, Platform.Location, Deployment);
        var hash = Placeholder.OrHash(seed, text => Digest.Of(text)[..HashLength]);
        var name = string.Join('-', Deployment.Split('-', StringSplitOptions.RemoveEmptyEntries)); // no two hyphens in a row
        var room = Math.Clamp(LongestName - "-".Length - HashLength, 1, 40);
        return $"{name[..Math.Min(name.Length, room)].TrimEnd('-')}-{hash}";
    }
}
