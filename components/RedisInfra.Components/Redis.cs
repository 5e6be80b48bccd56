using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A Redis deployment: one topology on one platform. All outputs resolve only after the deployment has been bootstrapped.</summary>
public sealed class Redis : ComponentResource
{
    /// <summary>Registers the deployment's resources.</summary>
    /// <exception cref="RunException">The settings are invalid. The message lists every error with its path.</exception>
    public Redis(string name, RedisArgs args, ComponentResourceOptions? options = null)
        : this(name, options, ValidateAndPlan(name, args, options))
    {
    }

    private Redis(string name, ComponentResourceOptions? options, RedisArgs args)
        : base("redisinfra:index:Redis", name, args, ReplaceableChildren.Unprotect(args.Platform, options))
    {
        Args = args;
        ComponentUpdate.Begin(this);
        var deployed = args.Platform.Deploy(new PlatformRequest(name, this, args));
        Plan = deployed.Plan;
        CertificatesEnd = deployed.CertificatesEnd;
        Network = deployed.Network;
        Revision = deployed.Revision;
        LastResource = deployed.LastResource;
        Record = deployed.Record;
        PlatformOutputs = Output.Create(deployed.Outputs);
        HasPassword = args.Platform.GivesPassword(args.Settings);
        var stack = Deployment.Instance.StackName;
        Running = Output.CreateSecret(deployed.Running.Apply(r => r with { Stack = stack, IsProduction = args.Production ? true : r.IsProduction }));
        Nodes = deployed.Bootstrapped.Apply(_ => deployed.Nodes.Select(NodeView.Of).ToImmutableArray());
        Endpoints = deployed.Clients.Apply(c => c.Endpoints.ToImmutableDictionary(
            e => e.Key, e => e.Value.Select(a => a.ToString()).ToImmutableArray(), StringComparer.Ordinal));
        SentinelMaster = deployed.Bootstrapped.Apply(_ => deployed.Plan.SentinelMaster);
        Exporter = deployed.Bootstrapped.Apply(_ => deployed.Plan.Exporter?.ToString());
        Password = Output.CreateSecret(deployed.Running.Apply(r => r.Password));
        PrimaryKey = deployed.Keys?.Primary;
        SecondaryKey = deployed.Keys?.Secondary;

        var tls = args.Settings.Tls;
        if (args.Platform is NodePlatform && tls is { Enabled: true, Issuer: TlsIssuer.SelfSigned or TlsIssuer.Files })
        {
            CertificateAuthority = Output.Unsecret(deployed.Running.Apply(r => r.Certificates!.Authority));
            if (tls.ClientCertificates != ClientCertificates.None)
            {
                ClientCertificate = Output.CreateSecret(deployed.Running.Apply(r => r.Certificates!.Certificate));
                ClientKey = Output.CreateSecret(deployed.Running.Apply(r => r.Certificates!.Key));
            }
        }

        var clients = new ClientView(deployed.Clients, HasPassword, Plan.SentinelMaster is not null, user: null, Password, CertificateAuthority);
        ConnectionString = clients.ConnectionString;
        Uri = clients.Uri;
        Variables = clients.Variables;
        Environment = Output.All(Variables.Values.Select(v => (Input<string>)v)).Apply(
            values => Variables.Keys.Zip(values).ToImmutableDictionary(v => v.First, v => v.Second, StringComparer.Ordinal));
        Users = args.Settings.Auth.Users.Keys.ToImmutableSortedDictionary(
            user => user, user => new RedisUser(deployed, HasPassword, user, CertificateAuthority), StringComparer.Ordinal);
        PartialError = Output.Create(PartialUpdate.FindErrorAsync(args.Checked, deployed));
        if (args.Checked?.Own is { } own)
        {
            _ = new DeletionGuard(this, deployed.Bootstrapped, options);
            ComponentUpdate.FinishWhenRunning(own.Sequence, [this], args.Settings.Verification);
        }

        RegisterOutputs();
    }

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
    /// The <c>redis://</c> URI (<c>rediss://</c> with TLS) of the primary or of a seed node. With sentinels it names the initial primary and does not
    /// follow a failover, so clients should use SENTINEL_ADDRS from <see cref="Environment"/>. With
    /// <see cref="KubernetesPlatform.PrimaryService"/> it names that Service, which does. Secret.
    /// </summary>
    [Output("uri")]
    public Output<string> Uri { get; private set; }

    /// <summary>Environment variables for applications: REDIS_URL, REDIS_HOST, REDIS_PORT, … Secret.</summary>
    [Output("environment")]
    public Output<ImmutableDictionary<string, string>> Environment { get; private set; }

    /// <summary>The variables of <see cref="Environment"/> as separate outputs. Only those that can contain a password are secret.</summary>
    public ImmutableSortedDictionary<string, Output<string>> Variables { get; }

    /// <summary>The connection details of each user in <see cref="AuthSettings.Users"/>, by user name.</summary>
    public ImmutableSortedDictionary<string, RedisUser> Users { get; }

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

    /// <summary>The deployment's plan.</summary>
    public RedisPlan Plan { get; }

    /// <summary>Whether <see cref="Password"/> will have a value.</summary>
    public bool HasPassword { get; }

    /// <summary>Everything that verification needs, including the operator's password. Secret. Use it in the program and do not store it in the state.</summary>
    public Output<RunningDeployment> Running { get; }

    internal Output<DateTimeOffset?> CertificatesEnd { get; }

    /// <inheritdoc cref="DeployedNodes.Network"/>
    internal Output<string>? Network { get; }

    /// <inheritdoc cref="DeployedNodes.Revision"/>
    internal Output<string>? Revision { get; }

    /// <inheritdoc cref="PlatformDeployment.Record"/>
    internal ServiceRecord? Record { get; }

    /// <inheritdoc cref="DeployedNodes.LastResource"/>
    internal Resource? LastResource { get; }

    /// <summary>The error of a <see cref="PartialUpdate"/> that cannot be verified. Null for any other update.</summary>
    internal Output<string?> PartialError { get; }

    /// <inheritdoc cref="PlatformDeployment.Outputs"/>
    internal Output<PlatformOutputs?> PlatformOutputs { get; }

    /// <summary>The validated arguments, with the plan.</summary>
    internal RedisArgs Args { get; }

    /// <summary>Returns the error for a program that asks for the outputs of another platform.</summary>
    internal InvalidOperationException NotOn(string platform) =>
        new($"{GetResourceName()}.platform.kind: {Args.Platform.Kind}: this deployment has no {platform} outputs, because it is on another platform");

    private static RedisArgs ValidateAndPlan(string name, RedisArgs given, ComponentResourceOptions? options)
    {
        void Refuse(IEnumerable<SettingError> errors) => DeploymentRules.ThrowIfErrors(name ?? nameof(name), errors);

        Refuse(ArgumentRules.Validate(given));
        var args = given.With(given.Platform with { Stack = given.Platform.Stack ?? Deployment.Instance.StackName });
        if (HostInspection.IsEnabled)
            args = args.With(args.Platform.OnThisMachine(name ?? "", options));
        Refuse(args.Platform.CheckOptions(options));
        Refuse(DeploymentRules.Validate(name, args.Topology, args.Platform, args.Settings, args.Password is not null, [.. args.UserPasswords.Keys]));
        if (args.Production)
        {
            var productionErrors = ProductionRules.Validate(args.Topology, args.Platform, args.Settings, args.Confirm);
            var drillErrors = DrillRules.ValidateForProduction("verification.drills", args.Settings.Verification.Drills);
            Refuse(productionErrors.Concat(drillErrors));
        }

        var plan = args.Platform.Plan(name!, args);
        Refuse([.. args.Platform.Check(plan, args.Settings), .. DeploymentSet.OfProgram.Add(args.Platform, plan, ProvidersOf(options))]);
        if (args.Advise)
        {
            foreach (var advice in args.Platform.Advise(args.Topology, args.Settings))
                AdviceLog.Write(advice with { Path = $"{name}.{advice.Path}" });
        }

        return ComponentUpdate.Guard(args, plan, options);
    }

    // The parent is included, because it may pass on providers that cannot be read here.
    private static string ProvidersOf(ComponentResourceOptions? options) => string.Join(
        ' ', from resource in (IEnumerable<Resource?>)[options?.Parent, options?.Provider, .. options?.Providers ?? []]
             where resource is not null
             select resource.GetResourceName());
}
