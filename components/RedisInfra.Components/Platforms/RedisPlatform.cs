using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Where a deployment runs. A platform translates any plan into resources and does not depend on a specific topology.</summary>
public abstract record RedisPlatform
{
    // What every platform has. A ServicePlatform supplies Plan and Deploy, and the members of all later groups have defaults.

    /// <summary>The name in stack files and outputs.</summary>
    public abstract string Kind { get; }

    /// <summary>Returns the errors that are specific to this platform, such as unsupported settings.</summary>
    public abstract IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings);

    /// <summary>Returns notes and warnings for valid settings, such as an automatic choice or a risky value.</summary>
    public virtual IEnumerable<SettingAdvice> Advise(RedisTopology topology, RedisSettings settings) => [];

    /// <summary>Plans a deployment with this platform's addresses.</summary>
    public abstract RedisPlan Plan(string name, RedisArgs args);

    /// <summary>Returns <see cref="Advise"/>, and the advice that all platforms of this family share.</summary>
    internal virtual IEnumerable<SettingAdvice> AllAdvice(RedisTopology topology, RedisSettings settings) =>
        Advise(topology, settings).Concat(ThresholdAdvice.WithoutMonitoring(settings.Monitoring));

    /// <summary>Registers the deployment's resources under its component.</summary>
    internal abstract PlatformDeployment Deploy(PlatformRequest request);

    // What the platform can do. The public properties and those with JsonInclude decide, in this order, the names of Kubernetes Jobs.

    /// <summary>Whether deployments can read passwords from the platform's existing secrets.</summary>
    [JsonInclude]
    internal virtual bool ReadsExistingSecrets => false;

    /// <summary>Whether the platform can run the web UI for browsing keys.</summary>
    [JsonInclude]
    internal virtual bool HasUi => false;

    /// <summary>The supported certificate sources. Empty for a managed service that has its own certificates.</summary>
    [JsonInclude]
    internal virtual ImmutableArray<TlsIssuer> Issuers => [];

    /// <summary>Whether clients on the machine that deploys can reach the nodes.</summary>
    public virtual bool ReachableFromHere => true;

    /// <summary>Whether the application's password can be set. A managed service may generate its own.</summary>
    public virtual bool TakesPassword => true;

    /// <summary>Whether applications get a password.</summary>
    public virtual bool GivesPassword(RedisSettings settings) =>
        settings.Auth is { Enabled: true, ExistingSecret: null };

    /// <summary>Whether a deployment's data is still stored after the deployment was removed.</summary>
    internal virtual bool RetainsData => false;

    /// <summary>Whether the platform has a <c>protect</c> setting that is on by default, so that a deployment needs no further protection.</summary>
    internal virtual bool HasProtectSetting => false;

    /// <summary>What a new stack file needs for this platform.</summary>
    internal virtual StarterSettings Starter => new();

    /// <summary>Whether the password is one of two <see cref="ServiceEndpoint.Keys"/>.</summary>
    internal virtual bool HasAccessKeys => false;

    /// <summary>Whether the nodes listen on one host, so that each needs its own port.</summary>
    internal virtual bool SharesHostPorts => false;

    /// <summary>Whether the platform runs the checks and drills itself, beside the nodes.</summary>
    internal virtual bool VerifiesInside => false;

    /// <summary>Whether the embedded engine can only render the platform's resources, so that a deployment needs Pulumi.</summary>
    internal virtual bool NeedsPulumi => false;

    /// <summary>Whether these settings rule persistence out, so that production cannot require it.</summary>
    internal virtual bool ForbidsPersistence => false;

    /// <summary>The path of the setting that makes a managed service accept connections without TLS. Null if no such setting is on.</summary>
    internal virtual string? PlainTextSetting => null;

    /// <summary>Whether these settings choose the size, so that <c>memory.limit</c> need not.</summary>
    internal virtual bool StatesSize => false;

    /// <inheritdoc cref="PlannedDeployment.OffersDrill"/>
    internal virtual bool OffersDrill(DrillKind drill) => drill != DrillKind.Zone;

    /// <summary>Returns the drills that follow a change: those that the platform runs itself, and this machine's.</summary>
    internal virtual (ImmutableArray<DrillKind> Inside, ImmutableArray<DrillKind> FromHere) DrillsOf(
        VerificationSettings verification) => ([], verification.Drills);

    // Further rules on the settings.

    /// <summary>Returns every error in a deployment's settings on this platform, including those from the rules that all platforms share.</summary>
    internal IEnumerable<SettingError> Check(RedisTopology topology, RedisSettings settings)
    {
        if (settings.Auth.ExistingSecret is { } secret && !ReadsExistingSecrets)
        {
            yield return new(
                "auth.existingSecret",
                secret,
                $"the platform `{Kind}` has no secret store; set `password` instead, preferably as a `secure:` value")
            { Code = "unsupported-on-platform" };
        }

        if (!settings.Auth.Teams.IsEmpty && !ReadsExistingSecrets)
        {
            yield return new("auth.teams", Found: null, $"the platform `{Kind}` has no Secrets in which teams could declare users; remove this setting")
            { Code = "unsupported-on-platform" };
        }

        foreach (var (name, user) in settings.Auth.Users.Where(user => !user.Value.Namespaces.IsEmpty && !ReadsExistingSecrets))
        {
            yield return new($"auth.users.{name}.namespaces", string.Join(", ", user.Namespaces),
                $"the platform `{Kind}` has no namespaces; set this only for deployments on Kubernetes, and get this user's variables from `redisinfra outputs --user {name}`")
            { Code = "unsupported-on-platform" };
        }

        if (settings.Auth.DefaultGrants.Any() && !TakesPassword)
        {
            yield return new("auth.defaultCommands", Found: null, "the managed service decides which commands are allowed; remove this setting")
            { Code = "unsupported-on-platform" };
        }

        if (settings.Monitoring.Ui.Enabled && !HasUi)
        {
            yield return new(
                "monitoring.ui.enabled",
                "true",
                "the web UI is available only on Docker, for development; remove this setting and use redis-cli or your own UI")
            { Code = "unsupported-on-platform" };
        }

        if (topology.HostPorts.PerShard is { } ports && !SharesHostPorts)
        {
            yield return new("topology.portsPerShard", ports.ToString(CultureInfo.InvariantCulture),
                "applies only to nodes that share a host's ports, on `local` or on Docker with `platform.hostPorts: true`; remove this setting")
            { Code = "unsupported-on-platform" };
        }

        if (Issuers.IsEmpty && settings.Tls with { Enabled = true, Because = null } != new TlsSettings { Enabled = true })
        {
            yield return new(
                "tls",
                Found: null,
                "the managed service has its own certificates; set only `enabled`, or remove this section")
            { Code = "unsupported-on-platform" };
        }
        else if (!Issuers.IsEmpty && !Issuers.Contains(settings.Tls.Issuer))
        {
            yield return new("tls.issuer", WireName.Of(settings.Tls.Issuer),
                $"the platform `{Kind}` does not support this certificate source; use {string.Join(" or ", Issuers.Select(issuer => WireName.Of(issuer)))}")
            { Code = "unsupported-on-platform" };
        }

        var errors = Limits.Validate("platform", this).Concat(Validate(topology, settings));
        if (settings.Backup != new BackupSettings())
        {
            errors = errors.Concat(Validate(settings.Backup));
        }

        foreach (var error in errors)
        {
            yield return error;
        }
    }

    /// <summary>Returns the errors in the backup settings. By default, a platform supports no backups.</summary>
    private protected virtual IEnumerable<SettingError> Validate(BackupSettings backup)
    {
        var error = backup.Continuous
            ? new SettingError(
                "backup.continuous",
                "true",
                "needs the replication stream, which a managed service does not offer; use the service's geo-replication, and remove the `backup` section")
            : new("backup", Found: null, "the managed service has its own backups; configure them there, and remove this section");
        return [error with { Code = "unsupported-on-platform" }];
    }

    /// <summary>Returns the errors in a plan, such as ports out of range or certificates that do not cover the nodes' hosts.</summary>
    internal virtual IEnumerable<SettingError> Check(RedisPlan plan, RedisSettings settings) => PortRules.Validate(plan);

    /// <summary>Returns what a deployment needs exclusively, so that conflicts within a stack can be detected.</summary>
    internal virtual IEnumerable<Claim> Claims(RedisPlan plan) => [];

    /// <summary>Returns the errors in the settings that this platform forbids in production.</summary>
    /// <param name="consent">The deployment's confirmation, if it has one.</param>
    internal virtual IEnumerable<SettingError> ValidateProduction(RedisSettings settings, string? consent) => [];

    /// <summary>Validates a component's resource options, for example that they include a provider that the platform needs.</summary>
    internal virtual IEnumerable<SettingError> CheckOptions(ComponentResourceOptions? options) => [];

    // The stack, the engine and the machine that deploy.

    /// <summary>Checks this machine for missing programs and ports in use before anything is changed. Returns nothing if the platform runs elsewhere.</summary>
    internal virtual IEnumerable<SettingError> CheckHost(RedisPlan plan) => [];

    /// <summary>The platform's prerequisites on this machine, and whether each was found.</summary>
    internal virtual IEnumerable<HostNeed> Needs => [];

    /// <summary>Returns a copy of this platform for one stack, with paths resolved against the project's directory and kept separate from other stacks.</summary>
    internal virtual RedisPlatform In(string rootDirectory, string stack) => this with { Stack = stack };

    /// <summary>Returns a copy that has asked this machine about the choices that the settings leave open. Mocks and offline validation do not call it.</summary>
    internal virtual RedisPlatform OnThisMachine(string deployment, ComponentResourceOptions? options) => this;

    /// <summary>Whether <see cref="OnThisMachine"/> waits for an answer, and can change the plan.</summary>
    internal virtual bool AsksMachine => false;

    /// <summary>The name of the stack. If it is null, the component uses the name of its program's stack.</summary>
    internal string? Stack { get; init; }

    /// <summary>The server that the deployment runs. Null if the platform was not asked, as under mocks.</summary>
    internal DeployedServer? DeployedServer { get; init; }

    /// <summary>Null if the settings name the image, or the platform has none.</summary>
    internal virtual ServerChoice? ServerChoice => null;

    /// <summary>The engine that runs the program.</summary>
    internal ProgramEngine Engine { get; init; } = ProgramEngine.None;

    /// <summary>How a C# program spells the deployment's settings. Null for a stack file.</summary>
    internal ArgumentNames? Names { get; init; }

    /// <summary>The part of <see cref="CheckHost"/> that runs before every update. A program's own resources may still prepare the host, but cannot free a port.</summary>
    internal virtual IEnumerable<SettingError> CheckPorts(RedisPlan plan) => [];

    /// <summary>The part of <see cref="CheckHost"/> that runs after every update: why this machine cannot reach the nodes, or null.</summary>
    internal virtual SettingError? CheckReachable(RedisPlan plan) => null;

    /// <summary>The daemon that runs the nodes, if the settings name one.</summary>
    internal virtual string? Daemon => null;

    // The bundled Prometheus.

    /// <summary>The error message that names an alternative if the platform cannot run Prometheus, or null if it can.</summary>
    internal virtual string? InsteadOfPrometheus =>
        "the managed service has its own metrics, and `monitoring.enabled` turns on its alerts; remove this setting or set it to false";

    /// <summary>Like <see cref="CheckHost"/>, but for a Prometheus server.</summary>
    internal virtual IEnumerable<SettingError> CheckPrometheus(string name, int port) => [];

    /// <summary>Registers a Prometheus server. The result resolves once the server responds.</summary>
    internal virtual Output<string> RunPrometheus(PrometheusRequest request) => throw new InvalidOperationException(InsteadOfPrometheus);

    /// <summary>Whether Prometheus shares the loopback interface of the machine that deploys.</summary>
    internal virtual bool RunsPrometheusOnHost => false;

    // Running unattended on one host.

    /// <summary>Whether the platform has no scheduler, so that systemd runs its backups on the machine that deploys.</summary>
    internal virtual bool UsesSystemd => false;

    /// <summary>Returns the processes that only systemd would restart, in the order in which they start. They stop in the reverse order.</summary>
    internal virtual IEnumerable<HostProcess> ProcessesOf(RedisPlan plan) => [];

    /// <summary>Like <see cref="ProcessesOf"/>, but for a Prometheus server. Returns null if the platform restarts it.</summary>
    internal virtual HostProcess? PrometheusProcess(string name) => null;

    // The children's options and arguments.

    /// <summary>Registers what a component in a user's program needs before it, as its sibling. A stack file does that once for all deployments.</summary>
    internal virtual Resource? RegisterPrerequisite(string name, ComponentResourceOptions? options) => null;

    /// <summary>Registers the children that give a component's outputs to its applications.</summary>
    internal virtual void DeliverOutputs(Redis redis)
    {
    }

    /// <summary>Returns whether ordinary updates replace a child, so that it must not inherit the component's protection.</summary>
    internal virtual bool IsReplacedByUpdates(Resource child) => false;

    /// <summary>Returns a child's arguments with the user's patches, or null if none applies.</summary>
    internal virtual ResourceArgs? Patch(ResolvedDeployment deployment, Resource child, ResourceArgs args) => null;

    /// <summary>Returns the guards that need the children's arguments. Null if the platform has none.</summary>
    internal virtual IChildReview? CreateReview(CheckedUpdate passed, ComponentRecord record) => null;

    // Finding, guarding and verifying a deployment in an update.

    /// <summary>The namespace in which commands find a deployment without an engine's state. Null if the platform cannot describe its deployments.</summary>
    internal virtual string? LookupNamespace => null;

    private protected static RedisPlan PlanWithoutNodes(string name, RedisTopology topology, ExpectedShape shape) => new()
    {
        Deployment = name,
        Topology = topology.Kind,
        Shape = shape,
        Nodes = [],
        Endpoints = ImmutableSortedDictionary<string, ImmutableArray<NodeAddress>>.Empty,
        Facts = "",
    };

    /// <summary>Describes a deployment for its alerts.</summary>
    internal virtual WatchedDeployment Watch(string stack, RedisPlan plan, RedisSettings settings) => new(stack, plan, settings);

    /// <summary>Returns the engine that created the deployment's nodes. Null if there are none, or if only one engine can deploy here.</summary>
    internal virtual DeploymentEngine? OwnerOf(RedisPlan plan) => null;

    /// <summary>Describes a deployment on this platform for the preflight.</summary>
    internal virtual PlannedDeployment Describe(ResolvedDeployment deployment) =>
        new(Kind, deployment.Topology, deployment.Settings, deployment.Plan)
        {
            OffersDrill = OffersDrill,
            NeedsBackupTimer = UsesSystemd && deployment.Settings.Backup.Schedule is not null,
        };

    /// <summary>Returns a copy that knows the place to which a component's provider deploys, so that the guards can read it.</summary>
    internal virtual Task<RedisPlatform> LocateAsync(PlatformRequest request, ComponentResourceOptions? options) => Task.FromResult(this);

    /// <summary>Returns a copy whose guards read through the default provider, for a program that cannot choose another.</summary>
    internal virtual RedisPlatform WithDefaultProvider() => this;

    /// <summary>Returns the access to a deployment of an earlier update, which may be in another place or on another platform.</summary>
    internal virtual PlatformAccess? AccessOf(RunningDeployment running) => PlatformAccess.Of(running);

    /// <summary>Lists the places in which these settings would find a deployment whose own settings have changed since its last update.</summary>
    internal virtual IEnumerable<PlatformAccess> LocationsOf(RedisPlan plan) => [];

    /// <summary>Makes a deployment one of the <see cref="LocationsOf"/> of the platform's default settings, if the platform can.</summary>
    internal virtual void RememberLocation(RedisPlan plan)
    {
    }

    /// <summary>Lists the stack's deployments in the place that these settings name, if the platform can.</summary>
    internal virtual IEnumerable<(string Name, PlatformAccess Access)> ListDeployments() => [];

    /// <summary>Returns the deployment as this machine can verify it, for example with a tunnel to its nodes.</summary>
    internal virtual Task<AppliedDeployment> PrepareVerificationAsync(Redis redis, AppliedDeployment applied, DrillSchedule drills) =>
        Task.FromResult(applied);
}
