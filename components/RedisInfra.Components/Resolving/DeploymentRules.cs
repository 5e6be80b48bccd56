using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Validates one deployment before it is planned, whether it comes from a stack file or from C#. Error paths are relative to the deployment, such as
/// <c>memory.limit</c>. An error in the deployment's name has an empty path.
/// </summary>
internal static partial class DeploymentRules
{
    /// <summary>Returns the errors in a deployment's name and settings. Rules that need the topology or the platform are skipped if it is null.</summary>
    public static IEnumerable<SettingError> Validate(string? name, RedisTopology? topology, RedisPlatform? platform, RedisSettings settings)
    {
        if (name is null || !NamePattern().IsMatch(name))
        {
            yield return new SettingError("", name,
                "a deployment's name must be 1 to 40 lower-case letters, digits and hyphens, starting with a letter")
            { Code = "invalid-name" };
        }

        if (settings.Auth.Password is not null && platform is { TakesPassword: false })
        {
            yield return new SettingError(
                "auth.password",
                Found: null,
                "the managed service generates its own password; remove this setting")
            { Code = "unsupported-on-platform" };
        }

        foreach (var error in GivenPassword.In(settings.Auth).SelectMany(user => Validate(user.Key, user.Value, settings.Auth)))
        {
            yield return error;
        }

        if (topology is null)
        {
            yield break;
        }

        foreach (var error in SettingsRules.Validate(topology, settings, isManaged: platform is ServicePlatform))
        {
            yield return error;
        }

        foreach (var error in platform?.Check(topology, settings) ?? [])
        {
            yield return error;
        }
    }

    /// <summary>Validates an application's password. The error never contains the password.</summary>
    public static IEnumerable<SettingError> Password(string path, string? password)
    {
        if (SecretPlaceholder.Describe(password ?? "") is { } placeholder)
        {
            yield return new SettingError(path, Found: null,
                $"{placeholder}, so the password would be that very text. Supply the password itself, as with `redisinfra config set --secret`, or remove "
                + "this setting to get a generated one. If applications already log in with this text, keep it as `previousPassword` until they have moved")
            { Code = SecretPlaceholder.Code };
        }
        else if (password is null || !PasswordPattern().IsMatch(password))
        {
            yield return new SettingError(path, Found: null,
                "must be 1 to 128 printable characters without white space, commas, quotes or backslashes, which "
                + "connection strings cannot contain; remove this setting to get a generated password")
            { Code = "invalid-password" };
        }
    }

    /// <summary>Throws one exception that lists all the errors, if there are any.</summary>
    /// <exception cref="RunException">There are errors.</exception>
    internal static void ThrowIfErrors(string deployment, IEnumerable<SettingError> errors)
    {
        var found = errors.Select(e => e.Under(deployment)).ToList();
        if (found.Count > 0)
        {
            throw new RunException(new SettingsException(found).Message);
        }
    }

    // A previous password needs no rule on its text, because only its hash is used. An output is validated when it resolves.
    private static IEnumerable<SettingError> Validate(string user, GivenPassword given, AuthSettings auth)
    {
        if (given.Current is null)
        {
            yield return new SettingError($"{AuthSettings.PathOf(user)}.previousPassword", Found: null,
                "is set without `password`; set the current password too, or remove this setting")
            { Code = "conflicting-settings" };
        }
        else if (auth.ExistingSecret is { } secret && auth.Users.TryGetValue(user, out var named))
        {
            var key = named.PasswordKey ?? SecretLayout.PasswordKeyOf(user);
            yield return new SettingError(GivenPassword.PathOf(user), Found: null,
                $"cannot be combined with `existingSecret`; store the password in {secret} under the key `{key}`, and remove this setting")
            { Code = "conflicting-settings" };
        }

        foreach (var error in given.PlainText is { } text ? Password(GivenPassword.PathOf(user), text) : [])
        {
            yield return error;
        }
    }

    [GeneratedRegex(@"^[a-z]([a-z0-9-]{0,38}[a-z0-9])?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();

    [GeneratedRegex("""^[!-~-[,'"\\]]{1,128}\z""", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex PasswordPattern();
}
