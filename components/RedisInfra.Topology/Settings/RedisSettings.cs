using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>A deployment's settings other than its topology and platform. Every group has safe defaults.</summary>
public sealed record RedisSettings
{
    public MemorySettings Memory { get; init; } = new();

    public PersistenceSettings Persistence { get; init; } = new();

    public AuthSettings Auth { get; init; } = new();

    public TlsSettings Tls { get; init; } = new();

    public NetworkingSettings Networking { get; init; } = new();

    public FailoverSettings Failover { get; init; } = new();

    public MonitoringSettings Monitoring { get; init; } = new();

    public BackupSettings Backup { get; init; } = new();

    /// <summary>
    /// Additional <c>redis.conf</c> directives for data nodes, by name. A directive that another setting controls is rejected. Default: none, so Redis'
    /// own defaults apply.
    /// </summary>
    /// <example>{ "maxclients": 5000, "notify-keyspace-events": "Ex" }</example>
    [JsonPropertyName("redis")]
    public ImmutableSortedDictionary<string, DirectiveValue> Directives { get; init; } =
        ImmutableSortedDictionary.Create<string, DirectiveValue>(StringComparer.Ordinal);

    /// <summary>
    /// Modules that data nodes load. Each entry is an absolute path on this machine or in the image, followed by the module's arguments. Delete a
    /// module's keys before you remove the module, or the nodes cannot start again. Default: none.
    /// </summary>
    /// <example>["/usr/local/lib/redis/modules/redisbloom.so"]</example>
    public ImmutableArray<string> Modules { get; init; } = [];

    /// <summary>
    /// Whether data nodes load the modules that come with Redis 8: JSON, search, Bloom and time series. With a <c>valkey-bundle</c> image they load its
    /// JSON, search and Bloom modules. Delete the modules' keys and indexes before you turn this off. Default false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] // the names of Kubernetes Jobs are a hash of the settings
    public bool BundledModules { get; init; }

    public VerificationSettings Verification { get; init; } = new();
}
