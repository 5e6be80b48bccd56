using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>Authentication: passwords and ACL users. On by default.</summary>
public sealed record AuthSettings
{
    /// <summary>Whether clients need a password. Turn this off only for experiments, because nodes then accept any client.</summary>
    public bool Enabled { get; init; } = true;

    /// <summary>The application's password. Store it as a <c>secure:</c> value. Default: generated.</summary>
    /// <remarks>
    /// <para>It has up to 128 printable characters, without white space, commas, quotes or backslashes.</para>
    /// <para>With fewer than 16 it gets a warning, and production needs <c>waivers.shortPassword</c>.</para>
    /// </remarks>
    [Secret]
    [JsonIgnore]
    public SettingsText? Password { get; init; }

    /// <summary>
    /// The password before <see cref="Password"/>, if your vault keeps both, as Pulumi ESC does. It works for <c>auth.overlapDays</c>,
    /// like the password that <see cref="Password"/> last replaced, or until you remove it. <see cref="AcceptFormer"/> revokes both.
    /// </summary>
    [Secret]
    [JsonIgnore]
    public SettingsText? PreviousPassword { get; init; }

    /// <summary>
    /// An existing Kubernetes Secret that holds the default user's password under the key <c>redis-password</c>, and the password of each of
    /// <see cref="Users"/> under <c>redis-password-NAME</c>. Default: none, so passwords are generated or set in the stack file.
    /// </summary>
    /// <example>redis-passwords</example>
    [Reference]
    public SettingsText? ExistingSecret { get; init; }

    /// <summary>The key of the default user's password in <see cref="ExistingSecret"/>. Default <c>redis-password</c>.</summary>
    /// <example>password</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? PasswordKey { get; init; }

    /// <summary>ACL users for applications, by user name. Default: none, so all applications share the user <see cref="AclUsers.Application"/>.</summary>
    /// <remarks>
    /// <para>
    /// A name has up to 128 letters, digits and <c>_ - . @ : +</c>. In the key of a Kubernetes Secret, the last three become <c>_</c>.
    /// In a setting's path, write a name with a dot as <c>users["shop.eu"]</c>.
    /// </para>
    /// </remarks>
    /// <example>{ "shop": { "keys": ["shop:*"], "commands": "readwrite" } }</example>
    public SettingsMap<UserSettings> Users { get; init; } = [];

    /// <summary>
    /// The teams whose own stacks may declare users with <c>RedisTeamUser</c>, and their limits, by name. Kubernetes only. Default: none.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The users of the team <c>orders</c> are named <c>orders</c> or <c>orders.NAME</c>. Adding or removing a team restarts the pods
    /// one at a time, and removing it deletes its users.
    /// </para>
    /// </remarks>
    /// <example>{ "orders": { "keys": ["orders:*"] } }</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsMap<TeamSettings> Teams { get; init; } = SettingsMap<TeamSettings>.Default();

    /// <summary>
    /// The password rotation counter. Raise it by one to rotate all generated passwords, but only after the previous rotation has been applied. It
    /// cannot be lowered. Nodes accept the previous passwords for <see cref="OverlapDays"/>. Default: 0.
    /// </summary>
    [Between(0, SettingsRules.MaxRotation, Because = SettingsRules.RotationRangeReason)]
    public int Rotation { get; init; }

    /// <summary>
    /// Whether nodes still accept each user's previous password, after a rotation or after you have changed a password that you supply. With
    /// false, each update revokes the previous passwords for good, and closes their users' connections. Default: true.
    /// </summary>
    public bool AcceptFormer { get; init; } = true;

    /// <summary>
    /// For how many days a replaced password keeps working, unless it is revoked or the password changes again. Default 7; 1 to 90.
    /// </summary>
    /// <remarks>
    /// <para>The end is fixed when the password is replaced, so a later change of this setting does not move it.</para>
    /// </remarks>
    [Between(1, 90)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int? OverlapDays { get; init; }

    internal TimeSpan Overlap => TimeSpan.FromDays(OverlapDays ?? 7);

    /// <summary>The default user, and then the names in <see cref="Users"/>.</summary>
    internal IEnumerable<string> ApplicationUsers => Users.Keys.Prepend(AclUsers.Application);

    /// <summary>Returns the path under which a user's password settings are.</summary>
    internal static string PathOf(string user) => user == AclUsers.Application ? "auth" : $"auth.users.{user}";

    internal bool AcceptsPreviousOf(string user) => Users.GetValueOrDefault(user)?.AcceptFormer ?? AcceptFormer;

    /// <summary>
    /// Whether the sentinels answer the read-only discovery commands without a password, for applications that cannot send them one. Data nodes still need
    /// it. Default: no.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The sentinels then answer <c>AUTH</c> without a user name with an error, which some libraries treat as fatal. Give those no sentinel password, or
    /// also the user name <c>default</c>. A change restarts the sentinels.
    /// </para>
    /// </remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AnonymousDiscovery { get; init; }

    /// <summary>
    /// Further commands for the user <c>default</c>, as which applications log in if they send only a password. You can grant <c>+keys</c>,
    /// <c>+flushdb</c>, <c>+flushall</c>, <c>+swapdb</c>, <c>+restore</c> and module commands such as <c>+ft.dropindex</c>. A module's
    /// category, such as <c>+@search</c>, is accepted but adds nothing: the user already has its commands, except the administrative and
    /// dangerous ones, which you must name. Default: none.
    /// </summary>
    /// <example>["+keys"]</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SettingsList<string> DefaultCommands { get; init; } = SettingsList<string>.Default();

    internal IEnumerable<string> DefaultGrants => DefaultCommands.Select(rule => rule.ToLowerInvariant());

    /// <inheritdoc cref="RunningDeployment.DefaultMayFlush"/>
    internal bool DefaultMayFlush => DefaultGrants.Concat(Teams.Values.SelectMany(team => team.Commands))
        .Any(rule => rule is "+flushdb" or "+flushall" && !DisabledCommands.Contains(rule[1..], StringComparer.Ordinal));

    /// <summary>Commands that no application may run, whatever its user's rules allow. Default: none.</summary>
    /// <remarks>
    /// <para>
    /// Use the command names of Redis 7.0, as in <c>[eval, "script|load"]</c>. Commands that clients need to connect, or that the checks need, cannot be
    /// disabled.
    /// </para>
    /// </remarks>
    /// <example>["eval"]</example>
    [LowerCase]
    public SettingsList<string> DisabledCommands { get; init; } = [];
}
