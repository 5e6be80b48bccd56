using System.Collections.Immutable;
using System.ComponentModel;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>An application's ACL user: its permissions and its password.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record UserConfig
{
    /// <summary>The component's settings. A stack file can set them all, so a new one needs no property in this record.</summary>
    [IncludeSettings]
    private UserSettings Included { get; init; } = new();

    /// <inheritdoc cref="UserSettings.Keys"/>
    public ImmutableArray<string> Keys { get => Included.Keys; init => Included = Included with { Keys = value }; }

    /// <inheritdoc cref="UserSettings.Channels"/>
    public ImmutableArray<string> Channels { get => Included.Channels; init => Included = Included with { Channels = value }; }

    /// <inheritdoc cref="UserSettings.Commands"/>
    [LowerCase]
    public ImmutableArray<string> Commands { get => Included.Commands; init => Included = Included with { Commands = value }; }

    /// <inheritdoc cref="UserSettings.Rotation"/>
    public int Rotation { get => Included.Rotation; init => Included = Included with { Rotation = value }; }

    /// <inheritdoc cref="UserSettings.AcceptFormer"/>
    public bool? AcceptFormer { get => Included.AcceptFormer; init => Included = Included with { AcceptFormer = value }; }

    /// <summary>The user's password. Store it as a <c>secure:</c> value. Default: generated.</summary>
    [Secret]
    public string? Password { get; init; }

    /// <summary>The password before <see cref="Password"/>. It works like <c>auth.previousPassword</c>.</summary>
    [Secret]
    public string? PreviousPassword { get; init; }

    /// <summary>Converts this configuration to the component's settings.</summary>
    public UserSettings ToSettings() => Included;
}
