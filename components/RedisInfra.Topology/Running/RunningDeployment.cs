using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>Describes a running deployment for verification and clients. Contains passwords.</summary>
public sealed record RunningDeployment
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public required string Name { get; init; }

    /// <summary>The stack's name, so that a copy of the stack output <c>targets</c> identifies its stack. Null in the output of an earlier release.</summary>
    public string? Stack { get; init; }

    /// <summary>Whether the deployment is in production, where a drill that may lose writes needs consent. Null if that is unknown.</summary>
    public bool? IsProduction { get; init; }

    /// <summary>The reasons for the production rules that are waived, by rule. Null if there are none.</summary>
    public ImmutableSortedDictionary<string, string>? Waivers { get; init; }

    /// <summary>The topology's kind: standalone, replication, sentinel, cluster.</summary>
    public required string Topology { get; init; }

    /// <summary>The platform's kind, such as <c>local</c> or <c>docker</c>.</summary>
    public required string Platform { get; init; }

    /// <summary>Whether the deploying machine can reach the nodes. If not, verification must run inside their network.</summary>
    public bool ReachableFromHere { get; init; } = true;

    /// <summary>The tunnel for all connections and node commands. Null if this machine connects directly and runs node commands in a shell.</summary>
    [JsonIgnore]
    internal INodeGateway? Gateway { get; init; }

    public required ExpectedShape Shape { get; init; }

    public required ImmutableArray<RunningNode> Nodes { get; init; }

    /// <summary>The total memory of one data node, in bytes. Null for a managed service, and in the output of an earlier release.</summary>
    public long? MemoryLimit { get; init; }

    /// <summary>The name by which sentinels know the primary; null without sentinels.</summary>
    public string? SentinelMaster { get; init; }

    /// <summary>The address that follows the primary. Null without one, and in the output of an earlier release.</summary>
    public NodeAddress? PrimaryService { get; init; }

    /// <summary>The default user's password, which needs no user name. Null if auth is off.</summary>
    public string? Password { get; init; }

    /// <summary>The user that <see cref="Password"/> belongs to, such as the object id of an Entra token. Null for the default user.</summary>
    [JsonIgnore]
    public string? User { get; init; }

    /// <summary>The password of the user <c>operator</c>. Null with auth off, and in the outputs of a deployment with <see cref="Teams"/>.</summary>
    public string? OperatorPassword { get; init; }

    /// <summary>The teams that may declare users. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ImmutableArray<string>? Teams { get; init; }

    /// <summary>Whether the nodes have the user <c>operator</c>, even if its password is not known here.</summary>
    internal bool HasOperator => OperatorPassword is not null || Teams is not null;

    /// <summary>Returns whether one of the <see cref="Teams"/> may declare a user of this name.</summary>
    internal bool IsTeamUser(string user) => Teams?.Contains(TeamLimits.TeamOf(user), StringComparer.Ordinal) == true;

    /// <summary>Whether the sentinels answer the discovery commands without a password.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AnonymousDiscovery { get; init; }

    /// <summary>Whether the default user, or a team's user, may run <c>FLUSHDB</c> or <c>FLUSHALL</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DefaultMayFlush { get; init; }

    /// <summary>The applications' ACL users, by name. Null if there are none.</summary>
    public ImmutableSortedDictionary<string, RunningUser>? Users { get; init; }

    /// <summary>The exporter's <c>host:port</c>; null without monitoring.</summary>
    public string? Exporter { get; init; }

    /// <summary>Whether each node has an exporter of its own, at the node's host and the port of <see cref="Exporter"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasExporterPerNode { get; init; }

    /// <summary>Whether connections to the ports in <see cref="Nodes"/> are encrypted.</summary>
    public bool Tls { get; init; }

    /// <summary>The certificates for clients. Null if the CA is publicly trusted, or if a platform secret holds them.</summary>
    public RunningCertificates? Certificates { get; init; }

    /// <summary>The managed service that runs the deployment. Its endpoint is then the only node. Null for self-hosted nodes.</summary>
    public RunningService? Service { get; init; }

    /// <summary>
    /// A shell command that loads a snapshot from standard input into a temporary server and prints that server's <c>INFO</c>. Null if the
    /// platform has no such command.
    /// </summary>
    [JsonInclude]
    internal string? Rehearsal { get; init; }

    /// <summary>The drill budgets at the time of deployment.</summary>
    public DrillBudgets Budgets { get; init; } = new();

    /// <summary>The setting <c>verification.hold</c> at the time of deployment. Null for the default.</summary>
    public TimeSpan? DrillHold { get; init; }

    /// <summary>The URL that drills poll. It may hold a secret, so it is never stored with the deployment.</summary>
    [JsonIgnore]
    public string? Probe { get; init; }

    /// <summary>Whether the fast failover is off, so that a dead primary is replaced only after the detection time.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFastFailoverOff { get; init; }

    /// <summary>The directives that a node gets only when the user restarts it. Null if an update restarts the nodes itself.</summary>
    [JsonInclude]
    internal ImmutableArray<string>? DeferredDirectives { get; init; }

    [JsonIgnore]
    public IEnumerable<RunningNode> DataNodes => Nodes.Where(n => n.Kind == NodeKind.Data);

    [JsonIgnore]
    public IEnumerable<RunningNode> Sentinels => Nodes.Where(n => n.Kind == NodeKind.Sentinel);

    /// <summary>The application's connection string, as it appears in the outputs.</summary>
    [JsonIgnore]
    public string ConnectionString => ConnectionStringAt(address => address);

    /// <inheritdoc cref="RedisPlan.External"/>
    [JsonInclude]
    internal ExternalAccess? External { get; init; }

    /// <inheritdoc cref="RedisPlan.Subnet"/>
    [JsonInclude]
    internal string? Subnet { get; init; }

    /// <summary>The deployment's alerts, by the exporter's metric that they need. Null without alerts, or if they are unknown.</summary>
    [JsonInclude]
    internal ImmutableSortedDictionary<string, ImmutableArray<string>>? AlertsByMetric { get; init; }

    /// <summary>A line for each application user, with its password hashes and rules. Null with auth off, and from an earlier release.</summary>
    [JsonInclude]
    internal string? Logins { get; init; }

    /// <summary>The application's arguments to <c>AUTH</c>. Empty if auth is off.</summary>
    internal string[] AuthArguments => Password is null ? [] : [.. new[] { User, Password }.OfType<string>()];

    /// <summary>The operator's arguments to <c>AUTH</c>, or the application's if the deployment has no operator.</summary>
    internal string[] OperatorAuthArguments => OperatorPassword is { } password ? [AclUsers.Operator, password] : AuthArguments;

    /// <summary>Whether the nodes have a port for plain text and another for TLS.</summary>
    internal bool HasBothPorts => Nodes.Any(node => node.BothPorts is not null);

    internal bool HasTlsPort => Tls || HasBothPorts;

    internal RunningNode PlannedPrimary => DataNodes.First(node => node.Role == NodeRole.Primary);

    /// <summary>The users whose password ends in a newline in the platform's secret. The nodes and this description have it without.</summary>
    internal ImmutableArray<string> UsersWithTrimmedPassword { get; init; } = [];

    /// <summary>The nodes that run with earlier settings until the user restarts them. Null if the platform has not said.</summary>
    internal ImmutableArray<string>? OutdatedNodes { get; init; }

    /// <summary>The IP addresses that the nodes see in place of the external clients'. Empty if the platform has not said.</summary>
    internal ImmutableArray<string> RelayHosts { get; init; } = [];

    public string ToJson() => JsonSerializer.Serialize(this, s_json);

    public static RunningDeployment FromJson(string json)
    {
        var stored = JsonSerializer.Deserialize<RunningDeployment>(json, s_json);
        return stored is { Subnet: null } ? stored with { Subnet = ContainerSubnet.Of(stored.Platform, stored.Nodes) } : stored!;
    }

    /// <param name="translate">Returns the address that the application uses for a node's own.</param>
    internal string ConnectionStringAt(Func<NodeAddress, NodeAddress> translate) => ClientConnection.StringOf(
        (SentinelMaster is null ? DataNodes : Sentinels).Select(n => translate(n.Address)),
        SentinelMaster, User, Password, Tls, failsOver: Service is null && Shape.ReplicasPerPrimary > 0);

    /// <summary>Returns whether a planned data node has this <c>HOST:PORT</c>.</summary>
    internal bool HasDataNodeAt(string address) => DataNodes.Any(node => node.Address.ToString() == address);
}
