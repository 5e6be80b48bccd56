using System.Diagnostics.CodeAnalysis;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="RedisTeamUser"/>.</summary>
public sealed class RedisTeamUserArgs
{
    /// <summary>The deployment's <see cref="Redis.TeamAccess"/>, usually from <see cref="RedisTeamUser.ReadAccess"/>.</summary>
    public required Input<string> Access { get; init; }

    /// <summary>The user's name: that of a team in <see cref="AuthSettings.Teams"/>, alone or as in <c>orders.worker</c>.</summary>
    public required Input<string> UserName { get; init; }

    /// <summary>Key patterns as in <see cref="UserSettings.Keys"/>, within the team's. Default: the team's.</summary>
    [NotNull]
    public InputList<string>? Keys { get => field ??= OptionalList.CreateUnset(); init; }

    /// <summary>Channel patterns as in <see cref="UserSettings.Channels"/>, within the team's. Default: the team's.</summary>
    [NotNull]
    public InputList<string>? Channels { get => field ??= OptionalList.CreateUnset(); init; }

    /// <summary>Presets and rules as in <see cref="UserSettings.Commands"/>, within the team's. Default: the team's.</summary>
    [NotNull]
    public InputList<string>? Commands { get => field ??= OptionalList.CreateUnset(); init; }

    /// <summary>The user's password. If you change it, the previous one works for seven days, or until the next change. Default: generated.</summary>
    public Input<string>? Password { get; init; }

    /// <summary>
    /// The password before <see cref="Password"/>, if your vault keeps both. It works for seven days, like the password last
    /// replaced, or until you remove it.
    /// </summary>
    public Input<string>? PreviousPassword { get; init; }

    /// <summary>Raise this by one to replace the generated password. The previous one works for seven days, or until the next rotation. Default: 0.</summary>
    public int Rotation { get; init; }

    /// <summary>Whether the nodes still accept the previous password. False revokes it for good, and closes the user's connections. Default: true.</summary>
    public bool AcceptFormer { get; init; } = true;
}
