using Pulumi;
using RedisInfra.Components.Local;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>Runs the nodes as redis-server processes on this machine. With the systemd units from <c>render</c>, they survive a crash and a reboot.</summary>
/// <remarks>
/// Each node is a Command that applies changes in place. Replacing one, as <c>pulumi up --replace</c> does, keeps the process and its data.
/// </remarks>
public sealed record LocalPlatform : NodePlatform
{
    /// <summary>The path of the setting that selects the server program. Changing that setting restarts all nodes, one at a time.</summary>
    public const string ServerSetting = "platform.server";

    private const string LoopbackHost = "127.0.0.1";

    /// <summary>The directory under which deployments keep their nodes. <c>~</c> is the home folder. Default <c>.redisinfra/nodes</c>.</summary>
    public string Directory { get; init; } = LocalAccess.DefaultDirectory;

    /// <summary>
    /// The path of the server program, relative to the project's directory. Its tools must be in the same directory or on the PATH. Default:
    /// <c>redis-server</c> on the PATH, or <c>valkey-server</c>.
    /// </summary>
    /// <example>/opt/valkey/bin/valkey-server</example>
    public string? Server { get; init; }

    public override string Kind => "local";

    public override IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings)
    {
        var errors = new List<SettingError>();
        if (Directory.Length == 0 || Directory.Contains('\0', StringComparison.Ordinal))
            errors.Add(new("platform.directory", Directory, "must be the path of a directory; remove this setting to use `.redisinfra/nodes`"));
        if (Server is not null && !IsServerPath(Server))
        {
            const string Message = "must be the path of redis-server or valkey-server, and must not contain a single quote";
            errors.Add(new(ServerSetting, Server, Message) { Code = "invalid-value" });
        }

        const string Unreachable = "cannot connect, because local nodes listen only on the loopback interface; remove this setting, or deploy on another platform";
        errors.AddRange(NetworkRules.Within(settings.Networking, [], Unreachable));
        return errors;
    }

    private static bool IsServerPath(string path) =>
        Path.GetFileName(path).EndsWith("-server", StringComparison.Ordinal) && path.IndexOfAny(['\'', '\n', '\0']) < 0;

    internal override IEnumerable<SettingError> CheckHost(RedisPlan plan) =>
        new LocalHost(LayoutOf(plan), Server).Check(plan);

    internal override IEnumerable<HostNeed> Needs => LocalHost.Needs;

    internal override bool SharesHostPorts => true;

    internal override string? InsteadOfPrometheus => null;

    internal override IEnumerable<SettingError> CheckPrometheus(string name, int port) => PrometheusNamed(name).Check(port);

    internal override RedisPlatform In(string rootDirectory, string stack) =>
        (LocalPlatform)base.In(rootDirectory, stack) with
        {
            Directory = Path.GetFullPath(UserPath.ExpandHomeOfData(Directory, rootDirectory), rootDirectory),
            Server = Server is null ? null : Path.GetFullPath(UserPath.ExpandHome(Server), rootDirectory),
        };

    private protected override Addressing AddressingFor(string deployment, RedisTopology topology, RedisSettings settings) =>
        new SharedHostAddressing(LoopbackHost, topology, settings);

    private protected override ModuleBundle Bundle => LocalHost.BundleOf(Server);

    private protected override DeployedNodes DeployNodes(
        PlatformRequest request, RedisPlan plan, Credentials credentials) =>
        new LocalResources(request, WithServerFact(plan), credentials, LayoutOf(plan)).Register();

    internal override Output<string> RunPrometheus(PrometheusRequest request) => PrometheusNamed(request.Name).Register(request, Engine).Stdout;

    internal override bool RunsPrometheusOnHost => true;

    internal override bool UsesSystemd => true;

    // At a shutdown the replicas stop before their primaries, and the sentinels last. No primary then switches over to a node that is stopping too.
    internal override IEnumerable<HostProcess> ProcessesOf(RedisPlan plan)
    {
        var layout = LayoutOf(plan);
        var script = layout.Home(Path.Combine(LocalLayout.Bin, LocalLayout.Entry));
        foreach (var node in plan.Sentinels.Concat(plan.DataNodes.OrderBy(node => node.Role != NodeRole.Primary)))
            yield return new(node.Name, script, layout.Home(node.Name)) { StopSeconds = plan.Shape.GraceSecondsOf(node.Kind) };
        if (plan.Exporter is not null)
            yield return new($"{plan.Deployment}-{LocalLayout.Exporter}", script, layout.Home(LocalLayout.Exporter));
    }

    internal override HostProcess PrometheusProcess(string name) => PrometheusNamed(name).Describe(name);

    internal override DeploymentEngine? OwnerOf(RedisPlan plan) => LocalCommands.OwnerOf(LayoutOf(plan).Nodes);

    internal override PlannedDeployment Describe(ResolvedDeployment deployment) =>
        base.Describe(deployment) with
        {
            Access = AccessTo(deployment.Plan),
            DataName = DeploymentOrigin.DataNameIn(Stack, deployment.Plan.Deployment),
            PlatformSettings = Server ?? "",
            Rules = new LocalChangeRules(),
            RevisionOf = node => RevisionOf(node, deployment.Settings),
        };

    internal override IEnumerable<SettingError> CheckPorts(RedisPlan plan) => CheckHost(plan);

    internal override IEnumerable<PlatformAccess> LocationsOf(RedisPlan plan) => AccessTo(plan).FollowPointer() is { } other ? [other, AccessTo(plan)] : [AccessTo(plan)];

    internal override void RememberLocation(RedisPlan plan)
    {
        try
        {
            AccessTo(plan).LeavePointerAt(new LocalPlatform { Stack = Stack }.AccessTo(plan));
        }
        catch (CommandException e)
        {
            Log.Warn($"{plan.Deployment}: a later change of platform.directory will not be noticed: {e.Message}");
        }
    }

    internal override IEnumerable<(string Name, PlatformAccess Access)> ListDeployments() =>
        from directory in System.IO.Directory.Exists(OfStack) ? System.IO.Directory.GetDirectories(OfStack) : []
        select (Path.GetFileName(directory), (PlatformAccess)new LocalAccess(directory));

    private LocalAccess AccessTo(RedisPlan plan) => new(LayoutOf(plan).Nodes);

    private protected override NodeControl? ControlOf(RedisPlan plan, NodePlan node)
    {
        var layout = LayoutOf(plan);
        return new NodeControl
        {
            Crash = layout.Script("crash", node.Name),
            Freeze = layout.Script("freeze", node.Name),
            Thaw = layout.Script("thaw", node.Name),
            Restart = layout.Script("restart", node.Name),
            Rebirth = layout.Script("rebirth", node.Name),
            Log = $"tail -n \"${{LINES:-100}}\" ${{FOLLOW:+-F}} {ShellWord.Of(Path.Combine(layout.Home(node.Name), "run", "log"))}",
            Switchover = layout.Script("switchover", node.Name),
            Failover = layout.Script("failover", node.Name),
            Damage = layout.Script("damage", node.Name),
            Progress = layout.Script("progress", node.Name),
            AcceptLoss = layout.Script("accept-loss", node.Name),
            Partition = new()
            {
                Means = "iptables and a control group",
                May = layout.Script("may", node.Name, LocalLayout.Partition),
                Cut = layout.Script("cut", node.Name, LocalLayout.Partition),
                Join = layout.Script("join", node.Name, LocalLayout.Partition),
                Aside = layout.Script("aside", node.Name, LocalLayout.Partition),
            },
        };
    }

    private protected override string DataOf(RedisPlan plan, NodePlan node) => Path.Combine(LayoutOf(plan).Home(node.Name), "data");

    private protected override string TemporaryServerOf(RedisPlan plan, RedisSettings settings) =>
        LayoutOf(plan).Script("rehearse", LocalLayout.Form) + TemporaryServerOptions(settings);

    private string? ServerFact => Server is null ? null : $"SERVER_PROGRAM='{Server}'\n";

    private RedisPlan WithServerFact(RedisPlan plan)
    {
        if (ServerFact is not { } fact)
            return plan;
        return plan with
        {
            Nodes = [.. plan.Nodes.Select(node => node with { Facts = node.Facts + fact })],
            Facts = plan.Facts + fact,
        };
    }

    private NodeRevision RevisionOf(NodePlan node, RedisSettings settings)
    {
        var auth = settings.Auth;
        var users = auth.Enabled ? AclUsers.OwnRules(node.Kind, settings.Monitoring.Enabled, auth) + AclUsers.ApplicationsRules(node.Kind, auth) : "";
        return new(Digest.Of(node.Configuration + node.Facts + ServerFact + users));
    }

    private LocalPrometheus PrometheusNamed(string name) => new(Path.Combine(OfStack, name));

    private LocalLayout LayoutOf(RedisPlan plan) => new(OfStack, plan.Deployment);

    private string OfStack => Path.Combine(Path.GetFullPath(UserPath.ExpandHomeOfData(Directory, root: ".")), Stack ?? "");
}
