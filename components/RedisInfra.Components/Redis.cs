using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A Redis deployment: one topology on one platform. All outputs resolve only after the deployment has passed its checks and drills.</summary>
public sealed class Redis : ComponentResource
{
    private readonly RedisSetup _setup;

    /// <summary>Registers the deployment's resources. The guards, and the rules on a reference that is an output, run in the background before any of them.</summary>
    /// <exception cref="RunException">The settings are invalid. The message lists every error with its path.</exception>
    public Redis(string name, RedisArgs args, ComponentResourceOptions? options = null)
        : this(OutputGuard.Run(() => new RedisSetup(name, args, options)))
    {
    }

    internal Redis(RedisSetup setup)
        : base("redisinfra:index:Redis", setup.Resolved.Name, setup.Inputs, setup.Options)
    {
        _setup = setup;
        var (_, topology, platform, settings) = setup.Resolved;
        Plan = setup.Resolved.Plan;
        HasPassword = platform.GivesPassword(settings);
        Registered = setup.Deploy(this);
        var marked = Registered.Apply(d => Resolved.References.Mark(d));
        var deployed = marked.Apply(d => setup.OnceVerifiedAsync(d));
        var running = deployed.Apply(d => d.Running);
        var target = deployed.Apply(d => d.Clients);
        var bootstrapped = deployed.Apply(d => d.Bootstrapped.Apply(_ => d));
        PlatformOutputs = marked.Apply(d => d.Outputs);
        CertificatesEnd = Registered.Apply(d => d.CertificatesEnd);
        Revision = Registered.Apply(d => d.Revision ?? Output.Create(""));
        var stack = Deployment.Instance.StackName;
        bool? isProduction = setup.IsFromStackFile ? null : Resolved.Production.IsProduction;
        Unverified = Output.CreateSecret(marked.Apply(d => d.Running).Apply(r => r with
        {
            Stack = stack,
            IsProduction = isProduction,
            Waivers = ProductionRules.WaiversOf(topology, platform, settings),
        }));
        // A team's stack reference reads all of the stack's outputs. The commands get the operator's password from the cluster.
        Running = Unverified.Apply(r => setup.OnceVerifiedAsync(r.Teams is null ? r : r with { OperatorPassword = null }));
        Nodes = bootstrapped.Apply(d => d.Nodes.Select(NodeView.Of).ToImmutableArray());
        SentinelMaster = bootstrapped.Apply(d => d.Plan.SentinelMaster);
        Exporter = bootstrapped.Apply(d => d.Plan.Exporter?.ToString());
        Password = Output.CreateSecret(running.Apply(r => r.Password));
        if (HasPassword && platform.HasAccessKeys)
        {
            PrimaryKey = deployed.Apply(d => d.Keys!.Value.Primary);
            SecondaryKey = deployed.Apply(d => d.Keys!.Value.Secondary);
        }

        var tls = settings.Tls;
        if (platform is NodePlatform && tls is { Enabled: true, Issuer: TlsIssuer.SelfSigned or TlsIssuer.Files })
        {
            CertificateAuthority = Output.Unsecret(running.Apply(r => r.Certificates!.Authority));
            if (tls.ClientCertificates != ClientCertificates.None)
            {
                ClientCertificate = Output.CreateSecret(running.Apply(r => r.Certificates!.Certificate));
                ClientKey = Output.CreateSecret(running.Apply(r => r.Certificates!.Key));
            }
        }

        ClientView ViewOf(string? user, Output<string?> password) => new(target, HasPassword, Plan.SentinelMaster is not null, user, password, CertificateAuthority)
        {
            ListsNodes = platform is NodePlatform && Plan is { SentinelMaster: null, Shape.ReplicasPerPrimary: > 0 },
            HasSeed = Plan.SeedService is not null,
            Identity = tls.ClientCertificates == ClientCertificates.Required && ClientKey is not null ? (ClientCertificate!, ClientKey) : null,
            ExternalTarget = Plan.External is null ? null : deployed.Apply(d => d.Clients.Apply(c => c.Through(d.Plan.External!))),
            ExternalAuthority = Plan.External is { HasOwnCertificate: true } ? null : CertificateAuthority,
        };

        var clients = ViewOf(user: null, Password);
        Host = target.Apply(t => t.Entry.Host);
        Port = target.Apply(t => t.Entry.Port);
        Endpoints = clients.Endpoints;
        External = clients.External;
        ConnectionString = clients.ConnectionString;
        Uri = clients.Uri;
        Variables = clients.Variables;
        Environment = ClientView.Join(Variables);
        TeamAccess = settings.Auth.Teams.IsEmpty
            ? null
            : Output.Tuple(bootstrapped, CertificateAuthority?.Apply(pem => (string?)pem) ?? Output.Create((string?)null))
                .Apply(t => Components.TeamAccess.Of(t.Item1.Plan, settings, t.Item2).ToJson());
        Users = settings.Auth.Users.Keys.ToImmutableSortedDictionary(user => user, user => new RedisUser(running, user, ViewOf), StringComparer.Ordinal);
        platform.DeliverOutputs(this);
        PartialError = Registered.Apply(d => PartialUpdate.FindErrorAsync(Engine, Checked, d));
        _ = Registered.Apply(d =>
        {
            setup.FinishOwnUpdate(this);
            return d;
        });
        RegisterOutputs();
    }

    /// <summary>The host in <see cref="Uri"/>.</summary>
    public Output<string> Host { get; }

    /// <summary>The port in <see cref="Uri"/>.</summary>
    public Output<int> Port { get; }

    /// <summary>The deployment's Kubernetes namespace. It resolves without waiting for Redis, and is empty on other platforms.</summary>
    public Output<string> Namespace => field ??= PlatformOutputs.Apply(outputs => outputs?.Namespace ?? Output.Create(""));

    /// <summary>Addresses (<c>host:port</c>) by purpose: primary, replica, sentinel, seed.</summary>
    [Output("endpoints")]
    public Output<ImmutableDictionary<string, ImmutableArray<string>>> Endpoints { get; private set; }

    /// <summary>The name by which sentinels know the primary; null without sentinels.</summary>
    [Output("sentinelMaster")]
    public Output<string?> SentinelMaster { get; private set; }

    /// <summary>The application's password; null with auth off. Secret.</summary>
    [Output("password")]
    public Output<string?> Password { get; private set; }

    /// <summary>The primary access key of an Azure service. Null on other platforms, and with access keys off. Secret.</summary>
    public Output<string>? PrimaryKey { get; }

    /// <summary>The secondary access key of an Azure service. Null on other platforms, and with access keys off. Secret.</summary>
    public Output<string>? SecondaryKey { get; }

    /// <summary>A connection string for StackExchange.Redis. Secret.</summary>
    [Output("connectionString")]
    public Output<string> ConnectionString { get; private set; }

    /// <summary>
    /// The <c>redis://</c> URI (<c>rediss://</c> with TLS) of the primary or of a seed node. It names the
    /// <see cref="KubernetesPlatform.PrimaryService"/> if there is one, and otherwise the first node, which takes its role back after a failover. Secret.
    /// </summary>
    [Output("uri")]
    public Output<string> Uri { get; private set; }

    /// <summary>Environment variables for applications: REDIS_URL, REDIS_HOST, REDIS_PORT, … Secret.</summary>
    [Output("environment")]
    public Output<ImmutableDictionary<string, string>> Environment { get; private set; }

    /// <summary>The variables of <see cref="Environment"/> as separate outputs. Only those that can contain a password are secret.</summary>
    public ImmutableSortedDictionary<string, Output<string>> Variables { get; }

    /// <summary>The connection details for applications outside Kubernetes. Null without <see cref="ServiceSettings.Domain"/>.</summary>
    public ExternalConnection? External { get; }

    /// <summary>The connection details of each user in <see cref="AuthSettings.Users"/>, by user name.</summary>
    public ImmutableSortedDictionary<string, RedisUser> Users { get; }

    /// <summary>
    /// What a <see cref="RedisTeamUser"/> must know about this deployment. Null without <see cref="AuthSettings.Teams"/>. Not secret.
    /// Another stack reads it from the cluster, with <see cref="RedisTeamUser.ReadAccess"/>.
    /// </summary>
    public Output<string>? TeamAccess { get; }

    /// <summary>The PEM certificate of the CA that clients must trust. Null without TLS, or if the certificates are managed elsewhere.</summary>
    public Output<string>? CertificateAuthority { get; }

    /// <summary>A PEM client certificate. Null if the nodes do not ask for one, or if the certificates are managed elsewhere. Secret.</summary>
    public Output<string>? ClientCertificate { get; }

    /// <summary>The PEM private key of the client certificate. Secret.</summary>
    public Output<string>? ClientKey { get; }

    /// <summary>The metrics exporter's <c>host:port</c>; null without monitoring.</summary>
    [Output("exporter")]
    public Output<string?> Exporter { get; private set; }

    /// <summary>
    /// The nodes, each with <c>name</c>, planned <c>role</c>, <c>address</c> and <c>control</c> (shell commands that inject failures). Empty for a
    /// managed service.
    /// </summary>
    [Output("nodes")]
    public Output<ImmutableArray<ImmutableDictionary<string, object>>> Nodes { get; private set; }

    /// <summary>
    /// The deployment's plan, as far as the constructor knows it. Take addresses from <see cref="Endpoints"/>: here they lack a reference that is an output,
    /// and the choices of <see cref="DockerPlatform.Loopback"/> and <see cref="PrimaryServiceSettings.Enabled"/> if those are left open.
    /// </summary>
    public RedisPlan Plan { get; }

    /// <summary>Whether <see cref="Password"/> will have a value.</summary>
    public bool HasPassword { get; }

    /// <summary>Everything that verification needs, including the operator's password unless there are teams. Secret. Export it only as the output <c>targets</c>, and never give it to an application.</summary>
    public Output<RunningDeployment> Running { get; }

    /// <summary>The value of <see cref="Running"/> as soon as the deployment is bootstrapped, for the verification itself.</summary>
    internal Output<RunningDeployment> Unverified { get; }

    internal Output<DateTimeOffset?> CertificatesEnd { get; }

    /// <summary>The platform's <see cref="DeployedNodes.Revision"/>. Empty if it has none.</summary>
    internal Output<string> Revision { get; }

    /// <summary>Resolves once the children are registered. From then on <see cref="Resolved"/> and <see cref="Deployed"/> are final.</summary>
    internal Output<PlatformDeployment> Registered { get; }

    internal PlatformDeployment Deployed => _setup.Deployed!;

    internal GuardedResources Guarded => _setup.Guarded;

    /// <inheritdoc cref="RedisSetup.Record"/>
    internal ComponentRecord? Record => _setup.Record;

    /// <inheritdoc cref="RedisSetup.Review"/>
    internal IChildReview? Review => _setup.Review;

    /// <inheritdoc cref="RedisSetup.HasOutputs"/>
    internal bool HasOutputArgs => _setup.HasOutputs;

    /// <summary>The error of a <see cref="PartialUpdate"/> that cannot be verified. Null for any other update.</summary>
    internal Output<string?> PartialError { get; }

    /// <inheritdoc cref="PlatformDeployment.Outputs"/>
    internal Output<PlatformOutputs?> PlatformOutputs { get; }

    /// <inheritdoc cref="RedisSetup.Resolved"/>
    internal ResolvedDeployment Resolved => _setup.Resolved;

    /// <inheritdoc cref="RedisSetup.Checked"/>
    internal CheckedUpdate? Checked => _setup.Checked;

    internal ProgramEngine Engine => Resolved.Platform.Engine;

    /// <summary>Returns the error for a program that asks for the outputs of another platform.</summary>
    internal InvalidOperationException NotOn(string platform) =>
        new($"{GetResourceName()}.Platform: {Resolved.Platform.Kind}: this deployment has no {platform} outputs, because it is on another platform");
}
