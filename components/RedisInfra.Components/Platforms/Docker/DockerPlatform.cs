using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Components.Docker;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>
/// Runs the nodes as Docker containers, with one network per deployment. Data is stored in named volumes that outlive the containers. Needs the
/// <c>docker</c> command to bootstrap the deployment.
/// </summary>
/// <remarks>
/// The volume STACK-DEPLOYMENT-conf has the scripts, the configuration and the secrets. The container STACK-DEPLOYMENT-files fills it and exits, because
/// Docker cannot upload into read-only containers. The exporter has a volume of its own, so that it cannot read the nodes' secrets.
/// </remarks>
public sealed record DockerPlatform : NodePlatform
{
    private static readonly HostPorts s_ownPorts = new(Data: 6379, Sentinel: 26379, Exporter: 9121);

    /// <summary>
    /// The image of Redis 7.0 or later, or Valkey. It must contain sh, coreutils and redis-cli (or valkey-cli), as the official Debian and Alpine images
    /// do.
    /// </summary>
    /// <remarks>
    /// <para>The default is for new deployments. Without this setting, an existing deployment keeps its minor version of Redis, and gets that version's patches.</para>
    /// </remarks>
    [Reference]
    public SettingsText Image
    {
        get => (SettingsText?)ServerChoice?.Image ?? field;
        init => (field, HasImage) = (value, true);
    } = DefaultImages.Server;

    /// <summary>The metrics exporter's image, with the exporter as its entry point.</summary>
    [Reference]
    public SettingsText ExporterImage { get; init; } = DefaultImages.Exporter;

    /// <summary>The Prometheus image. It must contain sh and promtool, as the official image does.</summary>
    [Reference]
    public SettingsText PrometheusImage { get; init; } = DefaultImages.Prometheus;

    /// <summary>
    /// The image of the web UI. It must contain node, and redis-commander in /redis-commander.
    /// </summary>
    [Reference]
    public SettingsText UiImage { get; init; } = DefaultImages.Ui;

    /// <summary>The IPv4 range, /8 to /24. Each deployment gets a /24 from it, derived from the deployment's name. Default <c>10.192.0.0/10</c>.</summary>
    /// <remarks>
    /// <para>A new network avoids the routes of this machine. An existing network keeps its /24 for as long as that is in the range.</para>
    /// </remarks>
    public string Subnet { get; init; } = "10.192.0.0/10";

    /// <summary>
    /// The IPv6 range, /8 to /64. Each deployment gets a /64 from it, derived from the deployment's name. Nodes then have both an IPv4 and an IPv6
    /// address, and still announce the IPv4 address. Default: none (IPv4 only).
    /// </summary>
    /// <example>fd12:3456:789a::/48</example>
    public string? Ipv6Subnet { get; init; }

    /// <summary>
    /// Whether each node publishes its own port on the host, on 127.0.0.1 or on <see cref="HostAddress"/>. Ports are numbered from
    /// <c>networking.port</c>. Default false.
    /// </summary>
    public bool HostPorts { get; init; }

    /// <summary>
    /// The address that nodes announce, and at which both clients and containers reach the published ports. Set it for a remote daemon, or
    /// for clients on other machines. Default: nodes announce their container addresses.
    /// </summary>
    /// <remarks>
    /// <para>
    /// It needs <c>hostPorts</c>, and must be an IPv4 address of the Docker host, such as 192.168.1.20. Docker lets in everyone who can reach a published
    /// port, so restrict access in the host's firewall.
    /// </para>
    /// </remarks>
    /// <example>192.168.1.20</example>
    public string? HostAddress { get; init; }

    /// <summary>
    /// Whether the nodes share one network namespace and announce ports of 127.0.0.1, which are published on this machine. Default: a new deployment
    /// does so if this machine cannot reach container addresses, as with Docker Desktop, Colima or a rootless daemon, and a deployed one keeps its choice.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The nodes then use the default ports of <c>local</c>, with spare ports for six nodes in a shard, five sentinels and six shards. A change that needs
    /// a port that is not published yet, such as a seventh shard or monitoring, restarts all nodes at once. The container <c>STACK-DEPLOYMENT-loopback</c>
    /// holds the namespace. It keeps its first image, and does not get <c>logging</c>, <c>labels</c> and <c>ulimits</c>.
    /// </para>
    /// </remarks>
    public bool? Loopback { get; init; }

    /// <summary>
    /// The Docker daemon, in the format of <c>DOCKER_HOST</c>. Default: the daemon that the docker command uses. In your own program, also pass a
    /// <c>Pulumi.Docker.Provider</c> for the same host in the component's options.
    /// </summary>
    /// <example>ssh://deploy@redis-1</example>
    [Reference(IsGuarded = true)]
    public SettingsText? Host { get; init; }

    /// <summary>
    /// An existing Docker network that a <c>standalone</c> deployment also joins, such as that of a Compose project. A change restarts the node.
    /// Default: none.
    /// </summary>
    /// <example>shop_default</example>
    [Reference(IsGuarded = true)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsText? ExistingNetwork { get; init; }

    /// <summary>The node's host name in <see cref="ExistingNetwork"/>. Default: the deployment's name.</summary>
    /// <example>redis</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Alias { get; init; }

    public DockerLogging Logging { get; init; } = new();

    /// <summary>Additional labels for every container.</summary>
    /// <remarks>
    /// <para>Volumes do not get them, because Docker would have to recreate the volumes.</para>
    /// </remarks>
    /// <example>{ "team": "shop" }</example>
    [Reference]
    public SettingsTextMap Labels { get; init; } = [];

    /// <summary>Resource limits for every container, by Docker's ulimit names. Default: the daemon's limits.</summary>
    /// <example>{ "nofile": 65536 }</example>
    public SettingsMap<int> Ulimits { get; init; } = [];

    public override string Kind => "docker";

    /// <summary>What the daemon says about the deployment. Null if it was not asked, as under mocks.</summary>
    internal DockerSite? Site { get; init; }

    internal bool UsesLoopback => HostAddress is null && (Loopback ?? Site is { UsesLoopback: true });

    internal override bool AsksMachine => true;

    internal bool HasGivenProvider { get; init; }

    internal override ServerChoice? ServerChoice => HasImage ? null : ServerImage.ChoiceFor(DeployedServer);

    private bool HasImage { get; init; }

    internal override RedisPlatform OnThisMachine(string deployment, ComponentResourceOptions? options) => this with
    {
        Site = Site ?? new DockerHost(Host).Inspect(NamesOf(deployment)),
        HasGivenProvider = DockerProviderChoice.HasDockerProvider(options),
        DeployedServer = DeployedServer ?? (HasImage ? null : AccessTo(deployment).FindServerAsync().GetAwaiter().GetResult()),
    };

    /// <summary>Returns the container that publishes the deployment's ports on 127.0.0.1, or null if it has none.</summary>
    internal DockerLoopback? LoopbackOf(RedisPlan plan) => UsesLoopback ? new(plan, this) : null;

    internal JoinedNetwork? JoinedNetworkOf(RedisPlan plan) =>
        ExistingNetwork is null ? null : new(ExistingNetwork, Alias ?? plan.Deployment);

    public override IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings) =>
        DockerRules.Validate(this, topology, settings);

    internal override IEnumerable<SettingError> CheckHost(RedisPlan plan) => new DockerHost(Host).Check(this);

    internal override bool IsReplacedByUpdates(Resource child) => child is CustomResource and not Pulumi.Docker.Volume;

    internal override IEnumerable<SettingError> CheckOptions(ComponentResourceOptions? options) => DockerProviderChoice.Validate(this, options);

    internal override IEnumerable<HostNeed> Needs => new DockerHost(Host).Needs;

    internal override bool HasUi => true;

    internal override IEnumerable<SettingAdvice> AllAdvice(RedisTopology topology, RedisSettings settings) =>
        base.AllAdvice(topology, settings)
            .Concat(ServerImage.Advise(Image))
            .Concat(Site?.Deployment is { } deployment ? ChooseSubnet(deployment).Advise() : []);

    internal override bool RetainsData => true;

    internal override bool SharesHostPorts => HostPorts || UsesLoopback;

    internal override string? Daemon => Host;

    internal override bool UsesSystemd => true;

    internal override string? InsteadOfPrometheus => null;

    internal override IEnumerable<Claim> Claims(RedisPlan plan)
    {
        var claims = new List<Claim>();
        if (SharesHostPorts)
        {
            // Without a host address, the ports are published on loopback.
            foreach (var claim in base.Claims(plan))
                claims.Add(HostAddress is null ? claim with { Thing = $"127.0.0.1:{claim.Thing.Split(':')[^1]}" } : claim);
        }

        claims.AddRange(LoopbackOf(plan)?.SpareClaims() ?? []);
        if (plan.UiPort is { } port)
            claims.Add(new("monitoring.ui.port", string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}"), $"{plan.Deployment}'s web UI"));
        claims.Add(new("platform.subnet", SubnetOf(plan.Deployment).ToString(), plan.Deployment));
        if (Ipv6SubnetOf(plan.Deployment) is { } ipv6)
            claims.Add(new("platform.ipv6Subnet", ipv6.ToString(), plan.Deployment));
        if (JoinedNetworkOf(plan) is { } joined)
            claims.Add(new("platform.alias", $"host name {joined.Alias} in network {joined.Name}", plan.Deployment));
        return claims;
    }

    // Prometheus has its own network namespace, so it reaches the exporter at the shared namespace's address in the network.
    internal override JsonObject ScrapeJobOf(WatchedDeployment deployment)
    {
        if (!UsesLoopback || deployment.Plan is not { Exporter: { } exporter } plan)
            return base.ScrapeJobOf(deployment);
        return base.ScrapeJobOf(deployment with { Plan = plan with { Exporter = exporter with { Host = SubnetOf(plan.Deployment).Exporter } } });
    }

    internal DockerSubnet SubnetOf(string deployment) => ChooseSubnet(deployment).Subnet;

    private SubnetChoice ChooseSubnet(string deployment) => SubnetChoice.Of(IPNetwork.Parse(Subnet), $"{StackName}/{deployment}", Site);

    /// <summary>Returns the deployment's IPv6 subnet, or null if it has only IPv4.</summary>
    internal DockerSubnet? Ipv6SubnetOf(string deployment) =>
        Ipv6Subnet is null ? null : DockerSubnet.Of(IPNetwork.Parse(Ipv6Subnet), $"{StackName}/{deployment}");

    /// <summary>Returns the deployment's subnets and loopback ports as text, for the fingerprints of containers that are replaced with the network.</summary>
    internal string NetworkTextOf(RedisPlan plan) =>
        $"{SubnetOf(plan.Deployment)}{(Ipv6SubnetOf(plan.Deployment) is { } second ? $" {second}" : "")}{LoopbackTextOf(plan)}";

    private string LoopbackTextOf(RedisPlan plan) => LoopbackOf(plan) is { } loopback ? $" {loopback.PortsText}{JoinedTextOf(plan)}" : "";

    internal string JoinedTextOf(RedisPlan plan) => JoinedNetworkOf(plan) is { } joined ? $" {joined.Text}" : "";

    internal DockerNames NamesOf(string deployment) => new(StackName, deployment);

    private protected override Addressing AddressingFor(string deployment, RedisTopology topology, RedisSettings settings) => new DockerAddressing(
        SubnetOf(deployment), UsesLoopback ? DockerLoopback.Address : HostAddress, SharesHostPorts ? topology.HostPorts.With(settings) : null, s_ownPorts.With(settings))
    {
        HasIpv6 = Ipv6Subnet is not null,
    };

    private protected override string? NodeSubnetOf(RedisPlan plan)
    {
        var announcesContainerAddresses = HostAddress is null && !UsesLoopback;
        var isRoutedIntoVirtualMachine = Loopback is false && !OperatingSystem.IsLinux();
        return announcesContainerAddresses && !isRoutedIntoVirtualMachine ? SubnetOf(plan.Deployment).ToString() : null;
    }

    private protected override ModuleBundle Bundle => ModuleBundle.OfImage(Image);

    private protected override DeployedNodes DeployNodes(PlatformRequest request, RedisPlan plan, Credentials credentials) =>
        new DockerResources(request with { Provider = DockerProviderChoice.RegisterForContext(this, request) }, plan, credentials, this).Register();

    internal override Output<string> RunPrometheus(PrometheusRequest request) =>
        new DockerPrometheus(request with { Provider = DockerProviderChoice.RegisterForContext(this, request) }, this).Register().Stdout;

    internal override DeploymentEngine? OwnerOf(RedisPlan plan) => new DockerHost(Host).OwnerOf(NamesOf(plan.Deployment));

    internal override PlannedDeployment Describe(ResolvedDeployment deployment) =>
        base.Describe(deployment) with
        {
            Access = AccessTo(deployment.Plan),
            DataName = DeploymentOrigin.DataNameIn(StackName, deployment.Plan.Deployment),
            PlatformMayHoldSecret = !Logging.Options.IsEmpty || !Labels.Entries.IsEmpty,
            Rules = new DockerChangeRules(PublishesPorts: SharesHostPorts) { MovesLoopback = MovesLoopback(deployment.Plan) },
            RedisVersion = DeployedServer.VersionOf(Image),
            ServerChoice = ServerChoice,
            PlatformSettings = $"{Image} {ContainerSettingsOf(deployment.Plan)}",
            RevisionOf = node => DockerContainers.RevisionOf(node, deployment.Plan, deployment.Settings, this),
        };

    private bool MovesLoopback(RedisPlan plan) =>
        Site is { NetworkLabels: not null } site && (LoopbackOf(plan) is { } loopback ? !loopback.IsKept : site.UsesLoopback);

    internal override IEnumerable<PlatformAccess> LocationsOf(RedisPlan plan) => [AccessTo(plan)];

    internal override SettingError? CheckReachable(RedisPlan plan) => CheckHost(plan).FirstOrDefault();

    internal DockerAccess AccessTo(RedisPlan plan) => AccessTo(plan.Deployment);

    private DockerAccess AccessTo(string deployment) => new(Docker("").TrimEnd(), StackName, deployment);

    private protected override NodeControl? ControlOf(RedisPlan plan, NodePlan node) => new DockerControls(this).Of(plan, node);

    private protected override ImmutableArray<string> HostsOf(RedisPlan plan, NodePlan node)
    {
        List<string> hosts = [.. base.HostsOf(plan, node), AddressOf(plan, node), node.Name];
        if (Ipv6AddressOf(plan, node) is { } ipv6)
            hosts.Add(ipv6);
        if (JoinedNetworkOf(plan) is { } joined)
            hosts.Add(joined.Alias);
        return [.. hosts.Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Returns the container's own IPv4 address, even if the node announces another address.</summary>
    internal string AddressOf(RedisPlan plan, NodePlan node) => SubnetOf(plan.Deployment).Of(node);

    /// <summary>Returns the container's IPv6 address, or null if it has only IPv4.</summary>
    internal string? Ipv6AddressOf(RedisPlan plan, NodePlan node) => Ipv6SubnetOf(plan.Deployment)?.Of(node);

    /// <summary>The options of <c>docker network connect</c> that give a node its addresses and its name.</summary>
    internal string EndpointOf(RedisPlan plan, NodePlan node) =>
        $"--ip {AddressOf(plan, node)}{(Ipv6AddressOf(plan, node) is { } second ? $" --ip6 {second}" : "")} --alias {node.Name}";

    private protected override string DataOf(RedisPlan plan, NodePlan node) => $"volume {NamesOf(plan.Deployment).Data(node.Name)}";

    // The test restore gets a node's memory limit, because it loads the same data.
    private protected override string TemporaryServerOf(RedisPlan plan, RedisSettings settings) => Docker(string.Create(CultureInfo.InvariantCulture,
        $"run --rm -i --network none --cap-drop ALL --user {DockerSandbox.NodeUser} --memory {settings.Memory.Limit.Bytes} --entrypoint sh {Image} ")
        + $"-c {ShellWord.Of(NodeScripts.All[NodeScripts.Rehearsal])} {NodeScripts.Rehearsal}{TemporaryServerOptions(settings)}");

    /// <summary>The settings that apply to all containers, as text for fingerprints. A change replaces the containers.</summary>
    internal string ContainerSettingsOf(RedisPlan plan) =>
        $"{Subnet} {HostPorts} {HostAddress} {Logging.Driver} {string.Join(' ', Logging.Effective)} "
        + $"{string.Join(' ', Labels)} {string.Join(' ', Ulimits)}{(Ipv6Subnet is null ? "" : $" {Ipv6Subnet}")}{LoopbackTextOf(plan)}"
        + JoinedTextOf(plan);

    /// <summary>Builds a docker command line that discards its standard output.</summary>
    internal string Command(string words) => $"{Docker(words)} >/dev/null";

    internal string Docker(string words) => Host is null ? $"docker {words}" : $"docker --host {ShellWord.Of(Host)} {words}";

    private string StackName => Stack ?? Deployment.Instance.StackName;
}
