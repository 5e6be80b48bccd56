using System.Collections.Immutable;

namespace RedisInfra.Topology;

/// <summary>The most that the users of one team may get. The team declares them in its own stacks.</summary>
public sealed record TeamSettings
{
    /// <summary>
    /// Patterns of the keys that the team's users may get, as in <c>auth.users</c>. A pattern that ends in <c>*</c> also allows
    /// every longer pattern with the same start. Default: none.
    /// </summary>
    /// <example>["orders:*"]</example>
    public SettingsList<string> Keys { get; init; } = [];

    /// <summary>Patterns of the channels that the team's users may get. Default: none.</summary>
    /// <example>["orders:*"]</example>
    public SettingsList<string> Channels { get; init; } = [];

    /// <summary>
    /// The commands that the team's users may get, as in <c>auth.users</c>, but without the rules of modules. A rule that starts
    /// with <c>-</c> applies to each of them. Default: <c>readwrite</c>.
    /// </summary>
    /// <example>["readwrite", "+scan"]</example>
    public SettingsList<string> Commands { get; init; } = SettingsList<string>.Default("readwrite");

    /// <summary>How many users the team may declare. A change restarts the pods, and lowering it can remove users. Default: 10.</summary>
    [Between(1, TeamRules.MaxUsers)]
    public int MaxUsers { get; init; } = 10;
}
