using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Selects the secrets to rotate, and computes the stack file edits that rotate them.</summary>
/// <param name="Deployment">The only deployment to rotate, or null for all.</param>
/// <param name="User">The only user whose password is rotated, or null for all.</param>
/// <param name="Certificates">Whether the CA and the certificates are rotated instead of passwords.</param>
internal sealed record Rotation(string? Deployment, string? User, bool Certificates)
{
    /// <summary>Returns the edits that start the rotation. Their paths are relative to <c>redisinfra:deployments</c>.</summary>
    /// <exception cref="CommandException">The deployment is unknown, or no selected deployment has such secrets to rotate.</exception>
    public ImmutableArray<SettingEdit> Edits(StackConfig config) => [.. Chosen(config).SelectMany(d => OverlapEdits(d).Prepend(IncrementCounter(d)))];

    /// <summary>Returns the edits that restore each <c>acceptFormer: false</c> that the rotation turns on.</summary>
    public ImmutableArray<SettingEdit> ClosingEdits(StackConfig config) =>
        [.. Chosen(config).SelectMany(OverlapEdits).Select(edit => edit with { Value = "false" })];

    /// <summary>Returns the users who get a new password, by deployment.</summary>
    public Dictionary<string, string[]> UsersOf(StackConfig config) => Chosen(config).ToDictionary(
        d => d.Name,
        d => User is null ? [.. PasswordSource.ListUsers(d).Where(user => PasswordSource.IsGenerated(d, user))] : new[] { User },
        StringComparer.Ordinal);

    /// <summary>Returns what the applications need after the rotation, as lines to print.</summary>
    public IEnumerable<string> NextSteps(StackConfig config, string stack)
    {
        var rotated = UsersOf(config);
        var hasOthers = false;
        foreach (var deployment in Chosen(config))
        {
            var auth = deployment.Settings.Auth;
            foreach (var user in auth.ApplicationUsers.Where(user => Certificates || rotated[deployment.Name].Contains(user, StringComparer.Ordinal)))
            {
                if (auth.Users.GetValueOrDefault(user)?.Namespaces is not { Count: > 0 } namespaces)
                {
                    hasOthers = true;
                    continue;
                }

                var deadline = Certificates ? "before the next rotation" : "before the previous password expires";
                yield return $"The Secret {ConnectionSecretLayout.NameOf(deployment.Name, user)} is current in namespace {string.Join(", ", namespaces)}. "
                    + $"Pods read `envFrom` only when they start, so restart its pods {deadline}";
            }
        }

        var hasDelivered = Chosen(config).Exists(d => d.Settings.Auth.Users.Values.Any(user => user.Namespaces.Count > 0));
        if (!Certificates && (hasOthers || !hasDelivered))
            yield return $"Get the new passwords for {(hasDelivered ? "any other" : "your")} applications with `redisinfra outputs --stack {stack} --show-secrets`";
    }

    /// <summary>Returns each password's total rotation count as text, which is compared to detect a concurrent rotation.</summary>
    public string RotationCounts(StackConfig config)
    {
        var counts = new List<string>();
        foreach (var deployment in Chosen(config))
        {
            var auth = deployment.Settings.Auth;
            counts.Add($"{deployment.Name}={auth.Rotation}");
            foreach (var (name, user) in auth.Users)
                counts.Add($"{deployment.Name}/{name}={auth.Rotation + user.Rotation}");
        }

        return string.Join(' ', counts);
    }

    /// <summary>Returns the selected deployments that have such secrets to rotate.</summary>
    private List<DeploymentConfig> Chosen(StackConfig config)
    {
        if (Deployment is not null && config.Deployments.All(d => d.Name != Deployment))
            throw DeployedStack.UnknownDeployment(Deployment, config.Deployments.Select(d => d.Name));

        var rotatable = new List<DeploymentConfig>();
        var refusals = new List<(string Name, string Reason)>();
        foreach (var deployment in config.Deployments.Where(d => Deployment is null || d.Name == Deployment))
        {
            if (CanRotate(deployment, out var reason))
                rotatable.Add(deployment);
            else
                refusals.Add((deployment.Name, reason));
        }

        if (rotatable.Count > 0)
            return rotatable;
        var byReason = refusals.GroupBy(refusal => refusal.Reason, StringComparer.Ordinal).SelectMany(group => group);
        throw CommandException.Usage(string.Join(Environment.NewLine, byReason.Select(refusal => $"{refusal.Name}: {refusal.Reason}")));
    }

    private bool CanRotate(DeploymentConfig deployment, [NotNullWhen(false)] out string? reason)
    {
        var settings = deployment.Settings;
        reason = null;
        if (deployment.Platform is not NodePlatform)
            reason = "the managed service generates its own access keys: regenerate them there, one at a time [unsupported-on-platform]";
        else if (Certificates)
            return CanRotateCertificates(settings, out reason);
        else if (!settings.Auth.Enabled)
            reason = "has no passwords: `auth.enabled` is false [needs-auth]";
        else if (User is not null)
            return CanRotateUser(deployment, User, out reason);
        return reason is null;
    }

    private static bool CanRotateCertificates(RedisSettings settings, [NotNullWhen(false)] out string? reason)
    {
        reason = null;
        if (!settings.Tls.Enabled)
            reason = "has no certificates: `tls.enabled` is false [tls-disabled]";
        else if (settings.Tls.Issuer != TlsIssuer.SelfSigned)
            reason = $"its certificates are issued externally (`issuer: {WireName.Of(settings.Tls.Issuer)}`): renew them with that issuer [external-certificates]";
        return reason is null;
    }

    private static bool CanRotateUser(DeploymentConfig deployment, string name, [NotNullWhen(false)] out string? reason)
    {
        var auth = deployment.Settings.Auth;
        reason = null;
        if (!auth.Users.ContainsKey(name))
        {
            var cause = auth.Users.IsEmpty ? "`auth.users` is empty" : NameSuggestions.Message("user", name, auth.Users.Keys);
            reason = $"--user {name}: {cause}; omit --user to rotate all passwords [unknown-user]";
        }
        else if (auth.ExistingSecret is { } secret)
        {
            reason = $"--user {name}: its password is in the Secret {secret}: change it there [external-password]";
        }
        else if (deployment.Passwords.ContainsKey(name))
        {
            reason = $"--user {name}: its password is set in the stack file: change it there [external-password]";
        }

        return reason is null;
    }

    private SettingEdit IncrementCounter(DeploymentConfig deployment)
    {
        static string Next(int counter) => (counter + 1).ToString(CultureInfo.InvariantCulture);

        var settings = deployment.Settings;
        if (Certificates)
            return new([deployment.Name, "tls", "rotation"], Next(settings.Tls.Rotation));
        if (User is not null)
            return new([deployment.Name, "auth", "users", User, "rotation"], Next(settings.Auth.Users[User].Rotation));
        return new([deployment.Name, "auth", "rotation"], Next(settings.Auth.Rotation));
    }

    /// <summary>Returns the edits that turn <c>acceptFormer</c> on. Without <see cref="User"/>, that includes the users that override it.</summary>
    private IEnumerable<SettingEdit> OverlapEdits(DeploymentConfig deployment)
    {
        if (Certificates)
            yield break;
        var auth = deployment.Settings.Auth;
        if (User is null && !auth.AcceptFormer)
            yield return new SettingEdit([deployment.Name, "auth", "acceptFormer"], "true");
        foreach (var (name, user) in auth.Users.Where(each => PasswordSource.IsGenerated(deployment, each.Key)))
        {
            if (User is null ? user.AcceptFormer == false : name == User && !(user.AcceptFormer ?? auth.AcceptFormer))
                yield return new SettingEdit([deployment.Name, "auth", "users", name, "acceptFormer"], "true");
        }
    }
}
