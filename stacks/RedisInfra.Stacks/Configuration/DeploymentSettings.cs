using System.Collections.Immutable;
using System.ComponentModel;
using System.Text.Json.Serialization;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>A deployment's settings other than its topology and platform.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DeploymentSettings
{
    /// <summary>The component's settings. A stack file can set them all, so a new one needs no property in this record.</summary>
    [IncludeSettings(Except = nameof(RedisSettings.Verification))] // set once for the whole stack
    private RedisSettings Included { get; init; } = new();

    public MemorySettings Memory { get => Included.Memory; init => Included = Included with { Memory = value }; }

    public PersistenceSettings Persistence { get => Included.Persistence; init => Included = Included with { Persistence = value }; }

    public AuthConfig Auth { get; init; } = new();

    public TlsSettings Tls { get => Included.Tls; init => Included = Included with { Tls = value }; }

    public NetworkingSettings Networking { get => Included.Networking; init => Included = Included with { Networking = value }; }

    public FailoverSettings Failover { get => Included.Failover; init => Included = Included with { Failover = value }; }

    public MonitoringConfig Monitoring { get; init; } = new();

    public BackupSettings Backup { get => Included.Backup; init => Included = Included with { Backup = value }; }

    /// <inheritdoc cref="RedisSettings.Directives"/>
    [JsonPropertyName("redis")]
    public ImmutableSortedDictionary<string, DirectiveValue> Directives
    {
        get => Included.Directives;
        init => Included = Included with { Directives = value };
    }

    /// <inheritdoc cref="RedisSettings.Modules"/>
    public ImmutableArray<string> Modules { get => Included.Modules; init => Included = Included with { Modules = value }; }

    /// <inheritdoc cref="RedisSettings.BundledModules"/>
    public bool BundledModules { get => Included.BundledModules; init => Included = Included with { BundledModules = value }; }

    /// <summary>Returns a copy whose relative file paths are resolved against the project directory.</summary>
    public DeploymentSettings In(string rootDirectory) =>
        Tls.Files is { } files ? this with { Tls = Tls with { Files = files.In(rootDirectory) } } : this;

    /// <summary>Returns a copy that has the references of these settings.</summary>
    internal DeploymentSettings WithReferencesOf(RedisSettings settings) =>
        this with { Auth = Auth with { ExistingSecret = settings.Auth.ExistingSecret }, Tls = settings.Tls, Backup = settings.Backup };

    public RedisSettings ToRedisSettings() => Included with { Auth = Auth.ToSettings(), Monitoring = Monitoring };
}
