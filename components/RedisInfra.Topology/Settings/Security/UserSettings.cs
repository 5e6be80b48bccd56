using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace RedisInfra.Topology;

/// <summary>An application's ACL user: its permissions and its password.</summary>
public sealed record UserSettings
{
    /// <summary>
    /// Patterns of the keys that the user may access, such as <c>shop:*</c>. ACL spellings work too, such as <c>~shop:*</c>, or <c>%R~price:*</c> for
    /// read-only keys. Default: none, so the user can access no keys.
    /// </summary>
    /// <remarks>
    /// <para>
    /// <c>*</c> matches any text, and <c>?</c> matches one character. Use printable ASCII without spaces, quotes, backslashes or brackets. <c>%W~log:*</c>
    /// is write-only. If the keys themselves start with <c>~</c>, <c>%</c> or <c>&amp;</c>, put a <c>~</c> in front. A user needs <c>keys</c>,
    /// <c>channels</c> or both.
    /// </para>
    /// </remarks>
    /// <example>["shop:*"]</example>
    public SettingsList<string> Keys { get; init; } = [];

    /// <summary>Patterns of the channels that the user may publish and subscribe to. Default: none.</summary>
    /// <remarks>
    /// <para><c>PSUBSCRIBE</c> works only with exactly these patterns, unless one is <c>*</c>.</para>
    /// </remarks>
    /// <example>["shop:*"]</example>
    public SettingsList<string> Channels { get; init; } = [];

    /// <summary>
    /// The allowed commands: the presets <c>read</c>, <c>write</c>, <c>readwrite</c> (the default), <c>queue</c>, <c>bullmq</c> or <c>rq</c>, and Redis
    /// ACL rules such as <c>+@hash</c>, <c>+flushdb</c> and <c>-hscan</c>. Categories are applied first, then single commands.
    /// </summary>
    /// <remarks>
    /// <para>
    /// <c>read</c> allows <c>@read</c>, subscribing, <c>PUBSUB NUMPAT</c> and <c>PUBSUB SHARDNUMSUB</c>.
    /// <c>write</c> allows <c>@write</c> and publishing, and can see the values that it replaces, as with
    /// <c>GETSET</c>. <c>readwrite</c> allows both, scripts and <c>TIME</c>.
    /// </para>
    /// <para>
    /// <c>queue</c> is for your own queues. It allows <c>@list</c>, <c>@stream</c>, <c>@sortedset</c>, <c>DEL</c>, <c>UNLINK</c>, <c>EXISTS</c>,
    /// <c>TYPE</c>, <c>INCR</c>, <c>SET</c>, <c>HSET</c>, <c>SADD</c>, expiry commands, subscribing, publishing and scripts. It cannot read hashes or sets.
    /// </para>
    /// <para>
    /// <c>bullmq</c> allows <c>@string</c>, <c>@hash</c>, <c>@set</c>, <c>@list</c>, <c>@stream</c>, <c>@sortedset</c>, <c>DEL</c>, <c>UNLINK</c>,
    /// <c>EXISTS</c>, <c>TYPE</c>, <c>RENAME</c>, expiry commands, scripts and <c>TIME</c>. <c>rq</c> is <c>readwrite</c> with <c>CLIENT LIST</c>, without
    /// which an RQ worker does not start.
    /// </para>
    /// <para>
    /// Every preset allows connection commands, transactions, <c>INFO</c>, <c>ROLE</c> and the cluster's slot map. A <c>-@category</c> after a preset also
    /// removes the preset's commands of that category.
    /// </para>
    /// <para>
    /// No category grants an <c>@admin</c> or <c>@dangerous</c> command, not even <c>+@all</c>. You can grant <c>+restore</c>, <c>+sort</c>,
    /// <c>+sort_ro</c>, <c>+keys</c> and <c>+client|list</c> by name. The last two show other users' key names and connections, as do <c>+scan</c>,
    /// <c>+randomkey</c>, <c>+pubsub</c> and <c>+client|tracking</c>, which you must also name. <c>+flushdb</c>, <c>+flushall</c> and <c>+swapdb</c> need
    /// <c>keys: ["*"]</c>, because Redis ignores key patterns for them. In a cluster, a flush empties only one shard.
    /// </para>
    /// <para>
    /// You can name the commands and categories of Redis 7.0, and those of loaded modules, such as <c>+ft.create</c> and <c>+@json</c>. To grant a
    /// newer command of the server, grant its category.
    /// </para>
    /// </remarks>
    /// <example>["read", "+@hash"]</example>
    [LowerCase]
    public SettingsList<string> Commands { get; init; } = SettingsList<string>.Default("readwrite");

    /// <summary>
    /// The Kubernetes namespaces of this user's applications. Each gets the Secret <c>DEPLOYMENT-redis-USER</c> for a container's <c>envFrom</c>, and all its
    /// pods pass the NetworkPolicy. Kubernetes only. Default: none.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The namespaces must exist. Each update keeps the Secrets current, and deletes the Secret of an entry that you remove. Pods read <c>envFrom</c> only
    /// when they start. All users together may have 200 entries.
    /// </para>
    /// <para>
    /// It cannot be combined with <c>auth.existingSecret</c>, or with a certificate from a Secret or from cert-manager, because the Secret would be incomplete.
    /// </para>
    /// </remarks>
    /// <example>["shop"]</example>
    [JsonIgnore] // the Jobs and the drills run again when this record's JSON changes, and this setting changes no node
    public SettingsList<string> Namespaces { get; init; } = [];

    /// <summary>
    /// The rotation counter for this user's password alone. It works like <c>auth.rotation</c>, which also rotates this password. Default: 0.
    /// </summary>
    [Between(0, SettingsRules.MaxRotation, Because = SettingsRules.RotationRangeReason)]
    public int Rotation { get; init; }

    /// <summary>Whether nodes still accept this user's previous password. Default: the value of <c>auth.acceptFormer</c>.</summary>
    public bool? AcceptFormer { get; init; }

    /// <summary>
    /// The key of this user's password in <c>auth.existingSecret</c>. Setting, changing or removing it restarts the pods one at a time. Default
    /// <c>redis-password-NAME</c>.
    /// </summary>
    /// <example>shop-password</example>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? PasswordKey { get; init; }

    /// <summary>The user's password. Store it as a <c>secure:</c> value. Default: generated.</summary>
    [Secret]
    [JsonIgnore]
    public SettingsText? Password { get; init; }

    /// <summary>The password before <see cref="Password"/>. It works like <c>auth.previousPassword</c>.</summary>
    [Secret]
    [JsonIgnore]
    public SettingsText? PreviousPassword { get; init; }
}
