using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Where a deployment lives. A platform never names a topology: it lowers whatever was planned.</summary>
public abstract record RedisPlatform
{
    /// <summary>The name in stack files and outputs.</summary>
    public abstract string Kind { get; }

    /// <summary>Whether it has secrets that deployments can take passwords from.</summary>
    public virtual bool ReadsExistingSecrets => false;

    /// <summary>Whether it can run a page that shows keys.</summary>
    public virtual bool HasUi => false;

    /// <summary>Where nodes may have their certificates from; empty where a service has its own.</summary>
    public virtual ImmutableArray<TlsIssuer> Issuers => [];

    /// <summary>Whether clients on the machine that deploys reach the nodes.</summary>
    public virtual bool ReachableFromHere => true;

    /// <summary>Everything that stands against a deployment here.</summary>
    public IEnumerable<SettingError> Check(RedisTopology topology, RedisSettings settings)
    {
        if (settings.Auth.ExistingSecret is { } secret && !ReadsExistingSecrets)
        {
            yield return new("auth.existingSecret", secret, $"the platform `{Kind}` has no secrets: write `password`, best as a `secure:` value") { Code = "unsupported-on-platform" };
        }

        if (settings.Monitoring.Ui.Enabled && !HasUi)
        {
            yield return new("monitoring.ui.enabled", "true", "there is one on Docker alone, for development: leave it out, and use redis-cli, or a page of your own") { Code = "unsupported-on-platform" };
        }

        if (Issuers.IsEmpty && settings.Tls with { Enabled = true, Because = null } != new TlsSettings { Enabled = true })
        {
            yield return new("tls", Found: null, "the service has certificates of its own: write nothing but `enabled`, or leave it out") { Code = "unsupported-on-platform" };
        }
        else if (!Issuers.IsEmpty && !Issuers.Contains(settings.Tls.Issuer))
        {
            yield return new("tls.issuer", WireName.Of(settings.Tls.Issuer),
                $"the platform `{Kind}` can't take certificates from there: write {string.Join(" or ", Issuers.Select(issuer => WireName.Of(issuer)))}")
            { Code = "unsupported-on-platform" };
        }

        foreach (var error in Limits.Validate("platform", this).Concat(Validate(topology, settings)).Concat(settings.Backup == new BackupSettings() ? [] : Validate(settings.Backup)))
        {
            yield return error;
        }
    }

    /// <summary>What this platform can't do, or not with these settings.</summary>
    public abstract IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings);

    /// <summary>Why backups can't be taken, or not there.</summary>
    private protected virtual IEnumerable<SettingError> Validate(BackupSettings backup) =>
        [new("backup", Found: null, "the service keeps copies of its data itself: set that up there, and leave this out") { Code = "unsupported-on-platform" }];

    /// <summary>What of a plan can't be here: ports beyond the last one, certificates for other hosts.</summary>
    public virtual IEnumerable<SettingError> Check(RedisPlan plan, RedisSettings settings) => PortRules.Validate(plan);

    /// <summary>What is accepted and worth telling: a choice that was made, or something that may hurt.</summary>
    public virtual IEnumerable<SettingAdvice> Advise(RedisTopology topology, RedisSettings settings) => [];

    /// <summary>Whether an application's password can be set; a service may make its own.</summary>
    public virtual bool TakesPassword => true;

    /// <summary>Whether applications get a password.</summary>
    public virtual bool GivesPassword(RedisSettings settings) =>
        settings.Auth is { Enabled: true, ExistingSecret: null };

    /// <summary>
    /// What of the host stands in the way, seen before anything is touched: missing programs, ports in use.
    /// Empty where the platform's host isn't this machine.
    /// </summary>
    public virtual IEnumerable<SettingError> CheckHost(RedisPlan plan) => [];

    /// <summary>What it uses on this machine, and whether that is there.</summary>
    public virtual IEnumerable<HostNeed> Needs => [];

    /// <summary>What to do instead where no Prometheus can run beside deployments; null where one can.</summary>
    public virtual string? InsteadOfPrometheus => "the service has metrics of its own, and alerts with `monitoring.enabled`: leave it out, or write false";

    /// <summary>As <see cref="CheckHost"/>, for a Prometheus.</summary>
    public virtual IEnumerable<SettingError> CheckPrometheus(string name, int port) => [];

    /// <summary>What a deployment must have for itself, so that two of a stack don't meet.</summary>
    public virtual IEnumerable<Claim> Claims(RedisPlan plan) => [];

    /// <summary>This platform as a stack uses it: paths under the project's directory, apart from other stacks'.</summary>
    public virtual RedisPlatform In(string rootDirectory, string stack) => this with { Stack = stack };

    /// <summary>Whose deployments these are, apart from other stacks'. Null where nobody said so: a component has it from its program.</summary>
    internal string? Stack { get; init; }

    /// <summary>The engine that runs the program.</summary>
    internal DeploymentEngine Engine { get; init; }

    /// <summary>Whether a deployment's data is still stored after the deployment was removed.</summary>
    internal virtual bool RetainsData => false;

    /// <summary>Whether the platform checks a deployment from inside, because this machine cannot reach the nodes.</summary>
    internal virtual bool VerifiesInside => false;

    /// <summary>Returns the engine that created the deployment's nodes. Null if there are none, or if only one engine can deploy here.</summary>
    internal virtual DeploymentEngine? OwnerOf(RedisPlan plan) => null;

    /// <summary>What a component's options lack, given those that it has: a provider that nothing else names.</summary>
    internal virtual IEnumerable<SettingError> CheckOptions(ComponentResourceOptions? options) => [];

    /// <summary>The plan with this platform's addresses.</summary>
    public abstract RedisPlan Plan(string name, RedisArgs args);

    /// <summary>Registers the deployment's resources under its component.</summary>
    internal abstract PlatformDeployment Deploy(PlatformRequest request);

    /// <summary>Registers a Prometheus; the result is known once it answers.</summary>
    internal virtual Output<string> RunPrometheus(PrometheusRequest request) => throw new InvalidOperationException(InsteadOfPrometheus);
}
