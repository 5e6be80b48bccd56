using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The passwords that the arguments give one user. They are kept apart from the settings, which are hashed and stored.</summary>
internal sealed record GivenPassword(SettingsText? Current, SettingsText? Previous)
{
    /// <summary>The current password, unless it is an output.</summary>
    public string? PlainText => Current is { Input: null } ? Current.Value : null;

    /// <summary>Returns the passwords by user name.</summary>
    public static ImmutableSortedDictionary<string, GivenPassword> In(AuthSettings auth) => auth.Users
        .Select(user => (Name: user.Key, Given: new GivenPassword(user.Value.Password, user.Value.PreviousPassword)))
        .Append((Name: AclUsers.Application, Given: new(auth.Password, auth.PreviousPassword)))
        .Where(user => user.Given is not (null, null))
        .DistinctBy(user => user.Name, StringComparer.Ordinal)
        .ToImmutableSortedDictionary(user => user.Name, user => user.Given, StringComparer.Ordinal);

    public static AuthSettings RemoveFrom(AuthSettings auth) => auth with
    {
        Password = null,
        PreviousPassword = null,
        Users = new(auth.Users.Select(user => KeyValuePair.Create(user.Key, user.Value with { Password = null, PreviousPassword = null }))),
    };

    public static string PathOf(string user) => $"{AuthSettings.PathOf(user)}.password";

    public Output<SuppliedPassword> ToOutput() =>
        Output.CreateSecret(Output.Tuple<string, string>(Current!, Previous ?? "").Apply(pair => new SuppliedPassword(pair.Item1, pair.Item2)));

    public override string ToString() => "[secret]";
}
