using System.Collections.Immutable;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components;

/// <summary>A platform that runs the Redis nodes itself, unlike a managed service.</summary>
public abstract record NodePlatform : RedisPlatform
{
    [JsonInclude]
    internal override ImmutableArray<TlsIssuer> Issuers => [TlsIssuer.SelfSigned, TlsIssuer.Files];

    internal override IEnumerable<SettingError> Check(RedisPlan plan, RedisSettings settings)
    {
        var errors = base.Check(plan, settings);
        if (!settings.Tls.Enabled)
            return errors;
        var nodeHosts = HostsOf(plan).Where(owner => owner.Key != NodeSecrets.Client).SelectMany(owner => owner.Value);
        return errors.Concat(CertificateRules.Validate(settings.Tls, nodeHosts, isCluster: plan.Shape.Slots > 0, TimeProvider.System));
    }

    private protected override IEnumerable<SettingError> Validate(BackupSettings backup)
    {
        if (backup.To?.Pvc is { } claim)
            yield return new(
                "backup.to.pvc",
                claim,
                $"the platform `{Kind}` has no PersistentVolumeClaims; use `directory` instead")
            { Code = "unsupported-on-platform" };
    }

    /// <summary>Returns the Prometheus <c>scrape_configs</c> entry for a deployment.</summary>
    internal virtual JsonObject ScrapeJobOf(WatchedDeployment deployment) => ScrapeJob.OfExporter(deployment);

    /// <inheritdoc cref="RunningDeployment.HasExporterPerNode"/>
    private protected virtual bool RunsExporterPerNode => false;

    /// <summary>Returns the addressing of a deployment's nodes on this platform.</summary>
    private protected abstract Addressing AddressingFor(string deployment, RedisTopology topology, RedisSettings settings);

    /// <inheritdoc cref="RedisPlan.External"/>
    private protected virtual ExternalAccess? ExternalAccessOf(RedisPlan plan) => null;

    /// <inheritdoc cref="RedisPlan.Subnet"/>
    private protected virtual string? NodeSubnetOf(RedisPlan plan) => null;

    /// <summary>The modules that <see cref="RedisSettings.BundledModules"/> loads on this platform.</summary>
    private protected abstract ModuleBundle Bundle { get; }

    /// <summary>Registers the nodes and the resources that bootstrap them.</summary>
    private protected abstract DeployedNodes DeployNodes(PlatformRequest request, RedisPlan plan, Credentials credentials);

    /// <summary>
    /// Registers a verification that runs on the platform, such as a Kubernetes Job. The output resolves once it has passed. Returns null if the platform has
    /// none.
    /// </summary>
    private protected virtual Output<string>? VerifyInside(
        PlatformRequest request, RedisPlan plan, Credentials credentials, Output<RunningDeployment> running) =>
        null;

    /// <summary>Returns the commands that inject faults into a node, or null if the platform has none.</summary>
    private protected abstract NodeControl? ControlOf(RedisPlan plan, NodePlan node);

    /// <summary>Returns the DNS names and IP addresses of each certificate's owner.</summary>
    private protected virtual ImmutableSortedDictionary<string, ImmutableArray<string>> HostsOf(RedisPlan plan) => plan.Nodes
        .Select(n => KeyValuePair.Create(n.Name, HostsOf(plan, n)))
        .Append(new(NodeSecrets.Client, [NodeSecrets.Client]))
        .ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Returns one node's DNS names and IP addresses. They include loopback, which the node's own scripts connect to.</summary>
    private protected virtual ImmutableArray<string> HostsOf(RedisPlan plan, NodePlan node) =>
        [.. new[] { node.Address.Host, "localhost", "127.0.0.1" }.Distinct(StringComparer.Ordinal)];

    /// <summary>Returns the command that test-restores a snapshot into a temporary server (<see cref="RunningDeployment.Rehearsal"/>).</summary>
    private protected virtual string? TemporaryServerOf(RedisPlan plan, RedisSettings settings) => null;

    /// <summary>Returns the temporary server's options for databases and modules, to append to that command.</summary>
    private protected static string TemporaryServerOptions(RedisSettings settings) =>
        (settings.Directives.TryGetValue("databases", out var databases) ? $" --databases {ShellWord.Of(databases.Text)}" : "")
        + string.Concat(settings.Modules.Select(module => $" --loadmodule {module}"));

    /// <inheritdoc cref="RunningDeployment.DeferredDirectives"/>
    private protected virtual ImmutableArray<string>? DeferredDirectivesOf(RedisPlan plan, RedisSettings settings) => null;

    /// <summary>Returns where a node's data is stored, for messages.</summary>
    private protected virtual string? DataOf(RedisPlan plan, NodePlan node) => null;

    /// <summary>Returns the claims on the addresses that the nodes and the exporter listen on.</summary>
    internal override IEnumerable<Claim> Claims(RedisPlan plan) => plan.Nodes
        .SelectMany(n => n.Ports.Select(port => new Claim(n.SettingOf(port), (n.Address with { Port = port }).ToString(), n.Name)))
        .Concat(plan.Exporter is { } exporter ? [new("monitoring.port", exporter.ToString(), $"{plan.Deployment}'s exporter")] : []);

    public override RedisPlan Plan(string name, RedisArgs args)
    {
        var plan = args.Topology.Plan(name, WithBundledModules(args.Settings), AddressingFor(name, args.Topology, args.Settings));
        return plan with { External = ExternalAccessOf(plan), Subnet = NodeSubnetOf(plan) };
    }

    internal override PlatformDeployment Deploy(PlatformRequest request)
    {
        var plan = request.Deployment.Plan;
        var settings = request.Settings;
        var certificateHosts = settings.Tls.Enabled ? HostsOf(plan) : ImmutableSortedDictionary<string, ImmutableArray<string>>.Empty;
        var credentials = new Credentials(request, certificateHosts);
        var nodes = plan.Nodes.Select(node => RunningNodeOf(plan, node)).ToImmutableArray();
        var deployed = DeployNodes(request, plan, credentials);
        var bootstrapped = deployed.Bootstrapped;
        var running = Output.Tuple(bootstrapped, credentials.Secrets).Apply(t => RunningDeploymentOf(plan, settings, nodes, secrets: t.Item2));
        var verified = VerifyInside(request, plan, credentials, running);
        var withLogins = Output.Tuple(running, credentials.Secrets).Apply(t => t.Item1 with { Logins = t.Item2.Logins });
        return new PlatformDeployment(plan, nodes, bootstrapped, bootstrapped.Apply(_ => ClientTarget.Of(plan, settings.Tls.IsAnnounced)), withLogins)
        {
            CertificatesEnd = credentials.CertificatesEnd,
            Network = deployed.Network,

            // Verification from this machine waits for this output. It includes the platform's own verification, so that the two never overlap.
            Revision = verified is null ? deployed.Revision : Output.Format($"{deployed.Revision} {verified}"),
            TrackedInputs = deployed.TrackedInputs,
            LastResource = deployed.LastResource,
            Outputs = deployed.Outputs,
        };
    }

    internal override PlannedDeployment Describe(ResolvedDeployment deployment) =>
        base.Describe(deployment) with { WithControls = running => WithControls(running, deployment.Plan) };

    /// <summary>Adds the control commands and data locations to the nodes that are also in the plan.</summary>
    private RunningDeployment WithControls(RunningDeployment running, RedisPlan plan) => running with
    {
        Nodes =
        [
            .. from node in running.Nodes
               let planned = plan.Nodes.FirstOrDefault(n => n.Name == node.Name)
               select planned is null ? node : node with { Control = ControlOf(plan, planned) ?? node.Control, Data = DataOf(plan, planned) },
        ],
    };

    internal override IEnumerable<SettingAdvice> AllAdvice(RedisTopology topology, RedisSettings settings) =>
        base.AllAdvice(topology, settings)
            .Concat(new FastFailover(settings, topology.Shape(settings)).Advise())
            .Concat(SettingsRules.Advise(topology, settings))
            .Concat(AdviseOnThresholds(topology, settings))
            .Concat(AdviseOnUnits(settings.Backup));

    private IEnumerable<SettingAdvice> AdviseOnUnits(BackupSettings backup)
    {
        const string Message = "unless you run `redisinfra archive` yourself, it runs only if the systemd units from `redisinfra render` are installed "
            + "(docs/how-to/docker.md#run-on-one-host-with-systemd) [needs-systemd-units]";
        if (UsesSystemd && backup.Continuous)
            yield return new("backup.continuous", Message, IsWarning: false);
    }

    // Which alerts a deployment has depends neither on its nodes' addresses nor on the date of its certificates.
    private IEnumerable<SettingAdvice> AdviseOnThresholds(RedisTopology topology, RedisSettings settings)
    {
        var plan = PlanWithoutNodes("deployment", topology, topology.Shape(settings));
        var hasOwnCertificates = settings.Tls is { Enabled: true, Issuer: TlsIssuer.SelfSigned or TlsIssuer.Files };
        return ThresholdAdvice.Of(Watch("stack", plan, settings) with { CertificatesEnd = hasOwnCertificates ? DateTimeOffset.UnixEpoch : null });
    }

    private RunningNode RunningNodeOf(RedisPlan plan, NodePlan node) =>
        RunningNode.Of(node, ControlOf(plan, node)) with { Data = node.Kind == NodeKind.Data ? DataOf(plan, node) : null };

    private RunningDeployment RunningDeploymentOf(RedisPlan plan, RedisSettings settings, ImmutableArray<RunningNode> nodes, NodeSecrets secrets) => new()
    {
        Name = plan.Deployment,
        Topology = plan.Topology,
        Platform = Kind,
        ReachableFromHere = ReachableFromHere,
        Shape = plan.Shape,
        Nodes = nodes,
        MemoryLimit = settings.Memory.Limit.Bytes,
        SentinelMaster = plan.SentinelMaster,
        PrimaryService = plan.PrimaryService,
        External = plan.External,
        Subnet = plan.Subnet,
        Password = secrets.Passwords.GetValueOrDefault(AclUsers.Application),
        AnonymousDiscovery = plan.SentinelMaster is not null && secrets.Auth is { Enabled: true, AnonymousDiscovery: true },
        OperatorPassword = secrets.Passwords.GetValueOrDefault(AclUsers.Operator),
        DefaultMayFlush = settings.Auth.DefaultMayFlush,
        Users = UsersOf(settings.Auth, secrets.Passwords),
        Teams = settings.Auth.Teams.IsEmpty ? null : [.. settings.Auth.Teams.Keys],
        Tls = settings.Tls.IsAnnounced,
        Certificates = secrets.Certificates.GetValueOrDefault(NodeSecrets.Client) is { } client
            ? new() { Authority = client.Authority, Certificate = client.Certificate, Key = client.Key }
            : null,
        Exporter = plan.Exporter?.ToString(),
        HasExporterPerNode = plan.Exporter is not null && RunsExporterPerNode,
        AlertsByMetric = AlertMetrics.Of(plan, settings),
        Rehearsal = TemporaryServerOf(plan, WithBundledModules(settings)),
        Budgets = settings.Verification.Budgets,
        DrillHold = settings.Verification.Hold,
        IsFastFailoverOff = new FastFailover(settings, plan.Shape).IsOff,
        DeferredDirectives = DeferredDirectivesOf(plan, settings),
    };

    private RedisSettings WithBundledModules(RedisSettings settings) => settings.BundledModules ? Bundle.AddTo(settings) : settings;

    private static ImmutableSortedDictionary<string, RunningUser>? UsersOf(AuthSettings auth, ImmutableSortedDictionary<string, string> passwords) =>
        auth.Users.IsEmpty ? null : auth.Users.ToImmutableSortedDictionary(
            user => user.Key,
            user => new RunningUser
            {
                Password = passwords.GetValueOrDefault(user.Key),
                Settings = user.Value,
                DisabledCommands = auth.DisabledCommands,
            },
            StringComparer.Ordinal);
}
