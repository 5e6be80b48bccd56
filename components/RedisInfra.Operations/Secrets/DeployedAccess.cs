using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The users and certificates that a deployment has before an update.</summary>
/// <remarks>
/// The platform's files come first, because a failed update changes them but not the engine's outputs. The outputs
/// serve a preview that may not read Secrets.
/// </remarks>
/// <param name="remembered">Null if the engine has no outputs of the deployment.</param>
internal sealed class DeployedAccess(DeployedFiles files, RunningDeployment? remembered)
{
    private readonly List<ExternalPassword> _external = [.. ExternalPassword.ParseAll(files.Users ?? remembered?.Logins ?? "")];

    /// <summary>The users in the platform's files, and then those of the last update that succeeded, as far as known.</summary>
    public ImmutableArray<ImmutableSortedDictionary<string, DeployedUser>> Versions { get; } =
        [.. new[] { files.Users, remembered?.Logins }.OfType<string>().Select(DeployedUser.ParseAll)];

    /// <summary>The PEM certificates of the CAs that clients were given. Null if they are not known.</summary>
    public string? Authority => (remembered?.Certificates ?? files.ClientCertificates)?.Authority;

    /// <param name="access">Null if the platform cannot be read.</param>
    public static async Task<DeployedAccess> ReadAsync(
        PlatformAccess? access, DeploymentSpec spec, RunningDeployment? remembered)
    {
        var hasSecrets = spec.Auth || spec.HasTlsPort;
        return new(access is not null && hasSecrets ? await access.ReadFilesAsync() : DeployedFiles.None, remembered);
    }

    /// <summary>Returns null for a new user, and if the passwords are not known.</summary>
    public DeployedPasswords? PasswordsOf(string user)
    {
        if (Versions.FirstOrDefault()?.GetValueOrDefault(user)?.Passwords is { } listed)
            return new(listed, Versions[^1].GetValueOrDefault(user)?.Passwords?.Current);
        if (ExternalOf(user) is not { } external || files.MountedPasswordOf(user) is not { } password)
            return null;
        var hash = AcceptedPasswords.HashOf(password);
        return new(new([hash, hash, .. external.Kept]));
    }

    /// <summary>Returns null unless an existing Secret has the user's password.</summary>
    public ExternalPassword? ExternalOf(string user) => _external.Find(external => external.User == user)
        ?? (Versions.FirstOrDefault()?.GetValueOrDefault(user) is { Passwords: null } ? new(user, TimeSpan.Zero, Source: "", []) : null);

    /// <summary>Returns a node's PEM certificate, or else the clients', which was issued with the first nodes'.</summary>
    public string? CertificateOf(string node) =>
        files.CertificateOf(node) ?? (files.ClientCertificates ?? remembered?.Certificates)?.Certificate;
}
