using System.Collections.Immutable;
using System.ComponentModel;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Authentication: passwords and ACL users.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AuthConfig
{
    /// <summary>The component's settings. A stack file can set them all, so a new one needs no property in this record.</summary>
    [IncludeSettings]
    private AuthSettings Included { get; init; } = new();

    /// <inheritdoc cref="AuthSettings.Enabled"/>
    public bool Enabled { get => Included.Enabled; init => Included = Included with { Enabled = value }; }

    /// <summary>The application's password. Store it as a <c>secure:</c> value. Default: generated.</summary>
    /// <remarks>
    /// <para>It has up to 128 printable characters, without white space, commas, quotes or backslashes.</para>
    /// <para>With fewer than 16 it gets a warning, and production needs <c>waivers.shortPassword</c>.</para>
    /// </remarks>
    [Secret]
    public string? Password { get; init; }

    /// <summary>
    /// The password before <see cref="Password"/>, if your vault keeps both, as Pulumi ESC does. It works for <c>auth.overlapDays</c>,
    /// like the password that <see cref="Password"/> last replaced, or until you remove it. <see cref="AcceptFormer"/> revokes both.
    /// </summary>
    [Secret]
    public string? PreviousPassword { get; init; }

    /// <inheritdoc cref="AuthSettings.ExistingSecret"/>
    public string? ExistingSecret { get => Included.ExistingSecret; init => Included = Included with { ExistingSecret = value }; }

    /// <inheritdoc cref="AuthSettings.Users"/>
    public ImmutableSortedDictionary<string, UserConfig> Users { get; init; } =
        ImmutableSortedDictionary.Create<string, UserConfig>(StringComparer.Ordinal);

    /// <inheritdoc cref="AuthSettings.Rotation"/>
    public int Rotation { get => Included.Rotation; init => Included = Included with { Rotation = value }; }

    /// <inheritdoc cref="AuthSettings.AcceptFormer"/>
    public bool AcceptFormer { get => Included.AcceptFormer; init => Included = Included with { AcceptFormer = value }; }

    /// <inheritdoc cref="AuthSettings.DisabledCommands"/>
    [LowerCase]
    public ImmutableArray<string> DisabledCommands { get => Included.DisabledCommands; init => Included = Included with { DisabledCommands = value }; }

    /// <summary>The passwords that the stack file sets, by user name.</summary>
    public IEnumerable<KeyValuePair<string, string>> UserPasswords =>
        from user in Users where user.Value.Password is not null select KeyValuePair.Create(user.Key, user.Value.Password!);

    /// <summary>Converts this configuration to the component's settings.</summary>
    public AuthSettings ToSettings() => Included with { Users = Users.ToImmutableSortedDictionary(u => u.Key, u => u.Value.ToSettings(), StringComparer.Ordinal) };

    /// <summary>Returns the default user and the named ones, each with the passwords that the stack file sets.</summary>
    internal IEnumerable<(string User, string? Password, string? Previous)> ListUsers() =>
        Users.Select(user => (user.Key, user.Value.Password, user.Value.PreviousPassword))
            .Prepend((AclUsers.Application, Password, PreviousPassword));

    /// <summary>Returns the passwords that the stack file sets, with their paths in the deployment.</summary>
    internal IEnumerable<(string Path, string Password)> ListPasswords()
    {
        if (Password is not null)
            yield return ("auth.password", Password);
        foreach (var (user, password) in UserPasswords)
            yield return ($"auth.users.{user}.password", password);
    }
}
