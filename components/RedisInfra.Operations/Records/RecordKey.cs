using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Operations;

/// <summary>
/// Keys the hashes in a record, because they can cover a secret directive, and a reader could test guesses against a plain hash. The key is the operator's
/// password, which is always generated and is not in the record.
/// </summary>
internal sealed class RecordKey(string password)
{
    /// <summary>The <see cref="DeploymentSpec.KeyId"/> of settings whose hashes were left out.</summary>
    public const string None = "none";

    public string Id => Hash("key id");

    /// <summary>Returns the key that the platform's secret files give now. Null with auth off, or if they cannot be read.</summary>
    public static async Task<RecordKey?> ReadAsync(PlatformAccess? access, DeploymentSpec spec) =>
        spec.Auth && access is not null && (await access.ReadFilesAsync()).OperatorPassword is { } current ? new(current) : null;

    /// <summary>Returns the key of the previous record. The engine's outputs come first, because an unfinished rotation has changed the files.</summary>
    public static async Task<RecordKey?> FindAsync(PreviousDeployment? previous)
    {
        if (previous is null or { Access: null } or { IsMissing: true })
            return null;
        var remembered = previous.Remembered?.OperatorPassword is { } last ? new RecordKey(last) : null;
        return remembered is not null && remembered.Id == previous.Applied.KeyId ? remembered : await ReadAsync(previous.Access, previous.Applied);
    }

    /// <summary>Returns settings as a record may store them. Without a key, hashes that could cover a secret are left out.</summary>
    public static DeploymentSpec Protect(DeploymentSpec spec, RecordKey? key, bool mayHoldSecret)
    {
        if (spec.KeyId is not null)
            return spec;
        return key?.Apply(spec) ?? (mayHoldSecret ? WithoutHashes(spec) : spec);
    }

    /// <summary>Returns stored and planned settings with hashes of the same kind, or both without hashes if the stored ones have an unknown key.</summary>
    public static (DeploymentSpec Stored, DeploymentSpec Planned) Align(DeploymentSpec stored, DeploymentSpec planned, RecordKey? key)
    {
        if (stored.KeyId is null)
            return (stored, planned);
        return key is not null && key.Id == stored.KeyId ? (stored, key.Apply(planned)) : (WithoutHashes(stored), WithoutHashes(planned));
    }

    // The plain hashes are hashed again, so that a record of an earlier release can be keyed without its settings.
    private DeploymentSpec Apply(DeploymentSpec spec) => spec with
    {
        KeyId = Id,
        Fingerprint = Hash(spec.Fingerprint),
        ProxyRevision = spec.ProxyRevision is null ? null : Hash(spec.ProxyRevision),
        GatewayRevision = spec.GatewayRevision is null ? null : Hash(spec.GatewayRevision),
        Directives = spec.Directives.ToImmutableSortedDictionary(directive => directive.Key, directive => Hash(directive.Value), StringComparer.Ordinal),
        Nodes = [.. spec.Nodes.Select(node => node with { Revision = Apply(node.Revision) })],
    };

    private NodeRevision? Apply(NodeRevision? revision) =>
        revision is null ? null : new(Hash(revision.Update), revision.Replace is { } replace ? Hash(replace) : null);

    // The fingerprint then covers only the public facts, which is enough to recognize the revert of a rotation or of a change in shape.
    private static DeploymentSpec WithoutHashes(DeploymentSpec spec)
    {
        ImmutableArray<NodeSpec> nodes = [.. spec.Nodes.Select(node => node with { Revision = null })];
        var facts = $"{spec.Platform} {spec.Topology} {spec.Auth} {spec.Tls} {spec.Persistent} {string.Join(' ', nodes)} {string.Join(' ', spec.Rotations)}";
        return spec with
        {
            KeyId = None,
            ProxyRevision = null,
            GatewayRevision = null,
            Fingerprint = Digest.Of(facts),
            Directives = spec.Directives.ToImmutableSortedDictionary(directive => directive.Key, _ => "", StringComparer.Ordinal),
            Nodes = nodes,
        };
    }

    private string Hash(string? text) => string.IsNullOrEmpty(text)
        ? ""
        : Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(password), Encoding.UTF8.GetBytes($"record {text}")))[..16];
}
