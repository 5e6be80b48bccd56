using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="Redis"/> deployment.</summary>
public sealed class RedisArgs : ResourceArgs
{
    /// <summary>Which nodes the deployment has, and how a failed primary is replaced.</summary>
    public required RedisTopology Topology { get; init; }

    /// <summary>Where the nodes run.</summary>
    public required RedisPlatform Platform { get; init; }

    /// <summary>Memory, persistence, auth, networking, failover and monitoring settings. All have safe defaults.</summary>
    public RedisSettings Settings { get; init; } = new();

    /// <summary>
    /// The application's password. Default: generated, 32 letters and digits. It must not contain commas, quotes, backslashes or white space, which
    /// StackExchange.Redis connection strings cannot hold.
    /// </summary>
    public Input<string>? Password { get; init; }

    /// <summary>Passwords for <see cref="AuthSettings.Users"/>, by user name, with the same rules as <see cref="Password"/>. Missing passwords are generated.</summary>
    public ImmutableSortedDictionary<string, Input<string>> UserPasswords { get; init; } =
        ImmutableSortedDictionary.Create<string, Input<string>>(StringComparer.Ordinal);

    /// <summary>
    /// The password before <see cref="Password"/>, if your vault keeps both, as Pulumi ESC does. It works for <see cref="AuthSettings.OverlapDays"/>,
    /// like the password that <see cref="Password"/> last replaced, or until you remove it. <see cref="AuthSettings.AcceptFormer"/> revokes both.
    /// </summary>
    public Input<string>? PreviousPassword { get; init; }

    /// <summary>The passwords before <see cref="UserPasswords"/>, by user name. Each works like <see cref="PreviousPassword"/>.</summary>
    public ImmutableSortedDictionary<string, Input<string>> PreviousUserPasswords { get; init; } =
        ImmutableSortedDictionary.Create<string, Input<string>>(StringComparer.Ordinal);

    /// <summary>
    /// Consent to one change that gives up data or cuts off applications, or to a loss of keys. The error that refuses such an update prints the value, which is valid for
    /// that change only. <c>unprotect</c> lets Pulumi delete a <c>local</c> or production deployment, on Kubernetes together with <see cref="KubernetesPlatform.Protect"/>.
    /// Default: none.
    /// </summary>
    public string? Confirm { get; init; }

    /// <summary>
    /// Whether <c>pulumi up</c> ends with the checks, a comparison of key counts, and the drills of <see cref="RedisSettings.Verification"/>. A failure
    /// fails the update. Previews and unit tests with mocks never verify. Default: true.
    /// </summary>
    public bool Verify { get; init; } = true;

    /// <summary>
    /// Whether the deployment must meet the production rules. They require auth, TLS, persistence, backups, replicas and monitoring, and forbid drills
    /// that may lose writes. Pulumi also refuses to delete the deployment until you lift its protection (docs/how-to/csharp.md). Default: as for a
    /// stack file, <c>redisinfra:environment</c> decides, or else the stack's name.
    /// </summary>
    public bool? Production { get; init; }

    /// <summary>Whether to print the notes and warnings that a stack file gets for valid settings, such as a risky value. Default: true.</summary>
    public bool Advise { get; init; } = true;

    /// <summary>Whether the component applies the production rules. It asks the running program.</summary>
    internal bool IsProduction => Environment.IsProduction;

    /// <inheritdoc cref="ComponentEnvironment"/>
    internal ProductionChoice Environment => ComponentEnvironment.Of(Production);

    /// <summary>Whether the arguments come from a stack file, whose reader has given the advice on the passwords.</summary>
    internal bool IsFromStackFile { get; init; }

    /// <summary>A fingerprint of the plan, so that the component counts as updated when any node's plan changes.</summary>
    [Input("plan")]
    internal Input<string>? Fingerprint => field ??= ResolvedFingerprint ?? (Plan is null ? null : (Input<string>)(References ?? ResolvedReferences.None).Mark(Plan.Fingerprint));

    /// <summary>The fingerprint, if it must wait for references. <see cref="Plan"/> then has placeholders.</summary>
    internal Input<string>? ResolvedFingerprint { private get; set; }

    /// <summary>The values that have replaced the outputs in the settings. Null if the component must still resolve them, and run its own guards.</summary>
    internal ResolvedReferences? References { get; private init; }

    /// <summary>The plan that was computed from the other arguments. Null before planning.</summary>
    internal RedisPlan? Plan { get; private init; }

    /// <summary>The result of the preflight. Null before it has run, and under mocks or the embedded engine.</summary>
    internal CheckedUpdate? Checked { get; private init; }

    /// <summary>The secrets that a rendered deployment already has. Null if the engine's state holds them.</summary>
    internal SecretReuse? Secrets { get; private init; }

    /// <inheritdoc cref="ArgumentSettings.Of"/>
    internal ImmutableSortedDictionary<string, SettingValue> ListArguments() => ArgumentSettings.Of(Topology, Platform.Kind, Platform, Settings);

    /// <summary>Returns null if the user's password is generated.</summary>
    internal Input<string>? PasswordOf(string user) => user == AclUsers.Application ? Password : UserPasswords.GetValueOrDefault(user);

    internal Input<string>? PreviousPasswordOf(string user) =>
        user == AclUsers.Application ? PreviousPassword : PreviousUserPasswords.GetValueOrDefault(user);

    /// <inheritdoc cref="PasswordOf"/>
    internal Output<SuppliedPassword>? SuppliedPasswordOf(string user) => PasswordOf(user) is { } password
        ? Output.Tuple(password, PreviousPasswordOf(user) ?? "").Apply(pair => new SuppliedPassword(pair.Item1, pair.Item2))
        : null;

    /// <summary>Returns a changed copy, because the caller may reuse the same arguments for another deployment.</summary>
    internal RedisArgs With(RedisPlatform platform, RedisPlan? plan = null, CheckedUpdate? passed = null, SecretReuse? secrets = null) =>
        Copy(platform, Settings, References, plan, passed, secrets);

    /// <summary>Returns a copy for settings to which these values have been applied already.</summary>
    internal RedisArgs WithApplied(ResolvedReferences references) => Copy(Platform, Settings, references);

    /// <summary>Returns a copy without a plan, in which these values have replaced the outputs.</summary>
    internal RedisArgs With(ResolvedReferences references) =>
        Copy(references.ApplyTo("platform", Platform), references.ApplyTo("", Settings), references);

    private RedisArgs Copy(
        RedisPlatform platform, RedisSettings settings, ResolvedReferences? references, RedisPlan? plan = null, CheckedUpdate? passed = null, SecretReuse? secrets = null) =>
        new()
        {
            Topology = Topology,
            Platform = platform,
            Settings = settings,
            References = references,
            Password = Password,
            UserPasswords = UserPasswords,
            PreviousPassword = PreviousPassword,
            PreviousUserPasswords = PreviousUserPasswords,
            Confirm = Confirm,
            Verify = Verify,
            Production = Production,
            Advise = Advise,
            IsFromStackFile = IsFromStackFile,
            Plan = plan,
            Checked = passed ?? Checked,
            Secrets = secrets ?? Secrets,
        };
}
