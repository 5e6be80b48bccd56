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
    /// <remarks>
    /// <para>
    /// Only directives that Redis 7.0, Redis 8.8 and Valkey 9.1 all support are accepted. For others, use <c>extraDirectives</c>.
    /// A cluster refuses <c>databases</c> other than 16.
    /// <c>notify-keyspace-events</c> cannot have both <c>n</c> and <c>A</c>, because Redis drops the <c>n</c> when it rewrites its configuration.
    /// </para>
    /// <para>
    /// Old directive names such as <c>hash-max-ziplist-entries</c> work. So that you can copy a <c>redis.conf</c>, two kinds of directive are accepted
    /// but ignored if their value is Redis' default: most directives that RedisInfra controls, and those in the stock <c>redis.conf</c> of
    /// Redis 8.8 that Redis 7.0 lacks. You get a warning if the nodes may use another value. <c>appendonly</c>,
    /// <c>appendfsync</c>, <c>save</c>, <c>maxmemory-policy</c>, <c>cluster-enabled</c> and the directives that turn TLS on must agree with the
    /// corresponding RedisInfra settings. The JSON Schema for editors lists neither the old names nor the ignored directives.
    /// </para>
    /// <para>
    /// On <c>local</c>, removing a directive or changing one that Redis reads only at startup causes a rolling restart. On Kubernetes, those changes
    /// and adding any directive cause a rolling restart. On Docker, every change to the directives causes one.
    /// </para>
    /// </remarks>
    /// <example>{ "maxclients": 5000, "notify-keyspace-events": "Ex" }</example>
    [JsonPropertyName("redis")]
    public SettingsMap<DirectiveValue> Directives { get; init; } = [];

    /// <summary>
    /// Directives for data nodes that <c>redis</c> does not know, such as those of a newer server or of a module. Only the server checks them.
    /// Default: none.
    /// </summary>
    /// <remarks>
    /// <para>
    /// A value is written to <c>redis.conf</c> as it is, so use the server's units, such as <c>64mb</c>. That file is not secret. A change causes a
    /// rolling restart. On <c>local</c> and Docker, a separate server first checks the directives. On Kubernetes, the rollout stops at the first pod
    /// that rejects one. Neither verification nor <c>drift</c> compares the values.
    /// </para>
    /// </remarks>
    /// <example>{ "max-new-connections-per-cycle": 20 }</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsMap<DirectiveValue> ExtraDirectives { get; init; } = SettingsMap<DirectiveValue>.Default();

    /// <summary>
    /// Modules that data nodes load. Each entry is an absolute path on this machine or in the image, followed by the module's arguments. Delete a
    /// module's keys before you remove the module, or the nodes cannot start again. Default: none.
    /// </summary>
    /// <remarks>
    /// <para>
    /// On Kubernetes, the file can also be in a claim that <c>platform.volumes</c> mounts. A change causes a rolling restart. On <c>local</c> and Docker, a
    /// separate server first checks that the modules load. On Kubernetes, the rollout stops at the first pod that cannot load them.
    /// </para>
    /// </remarks>
    /// <example>["/usr/local/lib/redis/modules/redisbloom.so"]</example>
    public SettingsList<string> Modules { get; init; } = [];

    /// <summary>
    /// Whether data nodes load the modules that come with Redis 8: JSON, search, Bloom and time series. With a <c>valkey-bundle</c> image they load its
    /// JSON, search and Bloom modules. Delete the modules' keys and indexes before you turn this off. Default false.
    /// </summary>
    /// <remarks>
    /// <para>
    /// No module is loaded by default, even on an image whose own entry point would load some. The official <c>redis:8</c> images have them in
    /// <c>/usr/local/lib/redis/modules</c> on amd64 and arm64, and <c>valkey/valkey-bundle</c> in <c>/usr/lib/valkey</c>. On <c>local</c> they must be in
    /// <c>lib/redis/modules</c> beside the server's <c>bin</c> directory, where the Debian and conda-forge packages do not have them. On Azure, use
    /// <c>platform.modules</c>.
    /// </para>
    /// <para>
    /// On Redis 8, the modules' commands are in <c>@read</c> and <c>@write</c>, so the presets <c>read</c>, <c>write</c> and <c>readwrite</c> in a
    /// user's <c>commands</c> allow them. That list can also name a module's commands and categories, such as <c>+ft.dropindex</c> and <c>+@json</c>.
    /// </para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] // the names of Kubernetes Jobs are a hash of the settings
    public bool BundledModules { get; init; }

    /// <summary>
    /// Exemptions from the rules for production, such as the rule that requires TLS. To waive a rule, give your reason as its value. Verification
    /// reports, including signed ones (proofs), show the reasons. Default: none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public WaiverSettings? Waivers { get; init; }

    public VerificationSettings Verification { get; init; } = new();
}
