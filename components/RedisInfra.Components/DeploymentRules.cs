using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Everything that stands against one deployment and is seen before anything is planned, whichever way it came in.
/// Paths start at the deployment, as <c>memory.limit</c> does; its name's is empty.
/// </summary>
public static partial class DeploymentRules
{
    /// <summary>What is wrong with a deployment, as far as it is known: what is null isn't looked at.</summary>
    /// <param name="userPasswords">The users whose passwords are given.</param>
    public static IEnumerable<SettingError> Validate(
        string? name, RedisTopology? topology, RedisPlatform? platform, RedisSettings settings, bool hasPassword,
        IReadOnlyCollection<string> userPasswords)
    {
        if (name is null || !NamePattern().IsMatch(name))
        {
            yield return new SettingError("", name,
                "a deployment's name must be 1 to 40 lower-case letters, digits and hyphens, starting with a letter")
            { Code = "invalid-name" };
        }

        if (hasPassword && platform is { TakesPassword: false })
        {
            yield return new SettingError("auth.password", Found: null, "the service makes its own; leave it out") { Code = "unsupported-on-platform" };
        }

        foreach (var user in userPasswords)
        {
            if (!settings.Auth.Users.ContainsKey(user))
            {
                yield return new SettingError($"auth.users.{user}.password", Found: null, "is given for a user that isn't there: add it to `users`, or leave its password out") { Code = "unknown-user" };
            }
            else if (settings.Auth.ExistingSecret is { } secret)
            {
                yield return new SettingError($"auth.users.{user}.password", Found: null,
                    $"is what `existingSecret` has: write it into {secret} as `redis-password-{user}`, and leave it out here")
                { Code = "conflicting-settings" };
            }
        }

        foreach (var error in topology is null ? [] : SettingsRules.Validate(topology, settings))
        {
            yield return error;
        }

        foreach (var error in topology is null || platform is null ? [] : platform.Check(topology, settings))
        {
            yield return error;
        }
    }

    /// <summary>An application's password, which is never told.</summary>
    public static IEnumerable<SettingError> Password(string path, string? password)
    {
        if (password is null || !PasswordPattern().IsMatch(password))
        {
            yield return new SettingError(path, Found: null,
                "must be 16 to 128 printable characters without white space, commas, quotes and backslashes, which "
                + "connection strings can't hold; leave it out to get a generated one")
            { Code = "invalid-password" };
        }
    }

    /// <summary>Refuses, with all that is wrong.</summary>
    /// <exception cref="RunException">There are errors.</exception>
    internal static void Refuse(string deployment, IEnumerable<SettingError> errors)
    {
        var found = errors.Select(e => e.Under(deployment)).ToList();
        if (found.Count > 0)
        {
            throw new RunException(new SettingsException(found).Message);
        }
    }

    [GeneratedRegex(@"^[a-z]([a-z0-9-]{0,38}[a-z0-9])?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamePattern();

    [GeneratedRegex("""^[!-~-[,'"\\]]{16,128}\z""", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex PasswordPattern();
}
