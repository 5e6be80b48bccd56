using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Issues or reads a deployment's certificates, depending on <c>tls.issuer</c>.</summary>
internal static class Certificates
{
    /// <summary>Returns a certificate for each owner. Empty if TLS is off, or if a secret of the platform holds the certificates. Secret.</summary>
    /// <param name="hosts">The DNS names and IP addresses of each certificate's owner.</param>
    /// <param name="existing">The secrets that take the place of generated ones, if any.</param>
    public static Output<ImmutableSortedDictionary<string, CertifiedKey>> Of(
        PlatformRequest request, IReadOnlyDictionary<string, ImmutableArray<string>> hosts, Output<SecretReuse?> existing)
    {
        var tls = request.Settings.Tls;
        switch (tls)
        {
            case { Enabled: true, Issuer: TlsIssuer.SelfSigned }:
                return IssueSelfSigned(request, hosts, existing);
            case { Enabled: true, Issuer: TlsIssuer.Files }:
                var given = Read(tls.Files!);
                return Output.CreateSecret(ByName(hosts.Keys.Select(name => (name, given))));
            default:
                return Output.Create(ByName([]));
        }
    }

    private static Output<ImmutableSortedDictionary<string, CertifiedKey>> IssueSelfSigned(
        PlatformRequest request, IReadOnlyDictionary<string, ImmutableArray<string>> hosts, Output<SecretReuse?> existing)
    {
        // The current CA issues the certificates, and their owners trust every valid generation.
        var generations = Generations.Valid(request.Settings.Tls.Rotation);
        var authorities = generations.Select(generation => new CertificateAuthority(request, generation)).ToList();
        var trusted = Output.All(authorities.Select(a => (Input<string>)a.Certificate)).Apply(pems => string.Concat(pems));
        var names = hosts.Keys.Order(StringComparer.Ordinal).ToList();
        var issued = Output.All(names.Select(name => (Input<CertifiedKey>)authorities[0].Issue(name, hosts[name], trusted)));
        return Output.CreateSecret(Output.Tuple(issued, existing).Apply(
            t => ByName(names.Zip(t.Item1, (name, key) => (name, Choose(t.Item2, name, key))))));

        CertifiedKey Choose(SecretReuse? secrets, string owner, CertifiedKey generated) =>
            Reuse(request, secrets, generated, owner == NodeSecrets.Client ? [] : hosts[owner]);
    }

    private static CertifiedKey Reuse(PlatformRequest request, SecretReuse? secrets, CertifiedKey generated, ImmutableArray<string> hosts)
    {
        var chosen = secrets?.Certificate(
            new() { Authority = generated.Authority, Certificate = generated.Certificate, Key = generated.Key },
            request.Settings.Tls.Rotation,
            hosts);
        return chosen is { } reused ? new(reused.Authority, reused.Certificate, reused.Key) : generated;
    }

    /// <summary>Reads the files, which <see cref="CertificateRules"/> has already validated.</summary>
    private static CertifiedKey Read(TlsFiles files) =>
        new(PemFile.ReadText(files.Authority), CertificateChain.Read(files.Certificate), PemFile.ReadText(files.Key));

    private static ImmutableSortedDictionary<string, CertifiedKey> ByName(IEnumerable<(string Name, CertifiedKey Key)> keys) =>
        keys.ToImmutableSortedDictionary(k => k.Name, k => k.Key, StringComparer.Ordinal);
}
