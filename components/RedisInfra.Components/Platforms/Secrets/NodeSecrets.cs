using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>A deployment's resolved passwords and certificates.</summary>
/// <param name="Accepted">For each user (<see cref="AclUsers"/>), the current password and then the others that nodes accept. Empty with auth off.</param>
/// <param name="Certificates">The certificate of each node and of <see cref="Client"/>. Empty if TLS is off, or if a secret of the platform holds the certificates.</param>
/// <param name="Auth">The settings that define the users.</param>
internal sealed record NodeSecrets(
    ImmutableSortedDictionary<string, ImmutableArray<string>> Accepted, ImmutableSortedDictionary<string, CertifiedKey> Certificates, AuthSettings Auth)
{
    private readonly string?[] _acls = new string?[2];

    /// <summary>The current password of each user.</summary>
    public ImmutableSortedDictionary<string, string> Passwords { get; } =
        Accepted.ToImmutableSortedDictionary(a => a.Key, a => a.Value[0], StringComparer.Ordinal);

    /// <summary>The users whose passwords are in an existing Secret.</summary>
    public ImmutableArray<ExternalPassword> External { get; init; } = [];

    /// <inheritdoc cref="RunningDeployment.Logins"/>
    public string? Logins => Auth.Enabled ? DeployedUser.FormatAll(Auth, Accepted) + string.Concat(External.Select(user => $"{user}\n")) : null;

    /// <summary>The owner of the client certificate, which bootstrap, verification, monitoring and applications use.</summary>
    public const string Client = "client";

    /// <summary>Returns the files of one owner's certificate, or nothing if TLS is off.</summary>
    public IEnumerable<NodeFile> CertificateOf(string name) => Certificates.GetValueOrDefault(name)?.Files ?? [];

    /// <summary>Returns the ACL file, which all nodes of a kind share.</summary>
    public string AclOf(NodeKind kind) => _acls[(int)kind] ??= AclUsers.Render(kind, Accepted, Auth);
}
