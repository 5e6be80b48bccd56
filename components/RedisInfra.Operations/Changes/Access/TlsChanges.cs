using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Finds what a change under <c>tls</c>, or a renewal, does to clients and to the nodes' certificates.</summary>
internal sealed class TlsChanges(
    DeploymentSpec previous, DeployedAccess deployed, TlsSettings tls, ImmutableArray<SettingChange> settings)
{
    private const string Distrusting = "clients that do not trust the new CA cannot connect";

    /// <summary>The planned certificate and CAs, if the platform stores them and they can be read before the update.</summary>
    public RunningCertificates? Stored { get; init; }

    private bool KeepsTls => previous.HasTlsPort && tls.Enabled;

    private string? CaSteps => tls.Issuer == TlsIssuer.SelfSigned ? null : CaChange.Steps;

    public IEnumerable<Lockout> FindLockouts() => [.. OfPorts(), .. OfHandshake(), .. OfCas(CompareCas()), .. OfRotation()];

    /// <summary>Returns the lockouts without an overlap. A rotation has one, because each bundle already has the next CA.</summary>
    public IEnumerable<Lockout> FindUnavoidable()
    {
        var cas = CompareCas();
        return [.. OfPorts(), .. OfHandshake(), .. OfCas(cas), .. BetweenNodes(cas)];
    }

    /// <inheritdoc cref="AccessChange.Renewed"/>
    public IEnumerable<string> FindRenewed(DateTimeOffset now) =>
        KeepsTls ? previous.Nodes.Select(node => node.Name).Where(node => IsRenewed(node, now)) : [];

    private IEnumerable<Lockout> OfPorts()
    {
        const string Guide = "(docs/how-to/security.md#turn-on-tls-without-an-outage)";
        const string MoveFirst = "Give those applications the current outputs first";
        var hadPlainPort = !previous.Tls || previous.HasBothPorts;
        if (hadPlainPort && tls is { Enabled: true, KeepsBothPorts: false })
        {
            var remedy = previous.HasBothPorts ? MoveFirst : $"To keep them connected, deploy `tls.mode: allow`, `prefer` and `require` in turn {Guide}";
            yield return new(User: null, "clients without TLS cannot connect") { UsesTls = false, Remedy = remedy };
        }

        if (previous.HasTlsPort && !tls.Enabled)
        {
            var remedy = previous.HasBothPorts ? MoveFirst : $"To keep them connected, deploy `tls.mode: prefer` and `allow` first {Guide}";
            yield return new(User: null, "clients that use TLS cannot connect") { UsesTls = true, Remedy = remedy };
        }

        var keepsBothPorts = previous.HasBothPorts && tls.KeepsBothPorts;
        if (keepsBothPorts ? previous.DataNodes.First().BothPorts?.Tls != tls.Port : MovesOnlyPort())
            yield return new(User: null, "clients that use the previous TLS port cannot connect") { UsesTls = true };
        if (keepsBothPorts && previous.Shape.Sentinels > 0 && previous.Tls != tls.IsAnnounced)
        {
            yield return new(User: null, "clients that ask the sentinels cannot make new connections")
            {
                UsesTls = previous.Tls,
                Remedy = "Deploy those applications with the new outputs right after this update",
            };
        }
    }

    private bool MovesOnlyPort() => KeepsTls && !previous.HasBothPorts && Changes("tls.port") && previous.DataNodes.First().Port != tls.Port;

    private IEnumerable<Lockout> OfHandshake()
    {
        if (!KeepsTls)
            yield break;

        var clientCertificates = Find("tls.clientCertificates");
        if (clientCertificates is not null && tls.ClientCertificates == ClientCertificates.Required)
        {
            yield return OfTlsClients("clients without a certificate from the CA cannot connect") with
            {
                Remedy = "Redis does not show which clients have one, so give every application its certificate first",
            };
        }

        if (clientCertificates is { From: not "required" } && tls.ClientCertificates == ClientCertificates.Optional)
            yield return OfTlsClients("clients with a certificate from another CA cannot connect");
        if (Changes("tls.minimumVersion") && tls.MinimumVersion == TlsVersion.Tls13)
            yield return OfTlsClients("clients without TLS 1.3 cannot connect");
        var restrictsTls12 = Changes("tls.ciphers") && tls is { Ciphers: not null, MinimumVersion: TlsVersion.Tls12 };
        if (restrictsTls12 || (Changes("tls.cipherSuites") && tls.CipherSuites is not null))
            yield return OfTlsClients("clients without one of the listed ciphers cannot connect");
    }

    private IEnumerable<Lockout> OfCas(CaChange? cas)
    {
        if (cas is null)
        {
            var cause = tls.Issuer == TlsIssuer.SelfSigned ? Distrusting : $"if the new source has another CA, {Distrusting}";
            if (KeepsTls && ChangesSource())
                yield return OfTlsClients(cause) with { Remedy = CaSteps };
            yield break;
        }

        if (!cas.TrustsNext)
            yield return OfTlsClients(Distrusting) with { Remedy = CaSteps, Target = cas.Authority };
        if (tls.ClientCertificates != ClientCertificates.None && cas.DropsCa(TimeProvider.System.GetUtcNow()))
        {
            yield return OfTlsClients("clients with a certificate from a CA that the new bundle lacks cannot connect") with
            {
                Remedy = cas.Overlaps ? "Redis does not show the clients' certificates, so check that every application has its new one" : CaSteps,
                Target = cas.Authority,
            };
        }
    }

    private IEnumerable<Lockout> BetweenNodes(CaChange? cas)
    {
        if (!KeepsTls || previous.Nodes.Length == 1 || (cas?.Overlaps ?? !ChangesSource()))
            yield break;
        yield return new(User: null, "nodes with different CAs cannot make new connections to each other, so replication and failover may stop meanwhile")
        {
            ConcernsNodes = true,
            Remedy = CaSteps,
            Target = cas?.Authority,
        };
    }

    // A bundle has the next CA, so it lasts for one rotation.
    private IEnumerable<Lockout> OfRotation() =>
        KeepsTls && !ChangesSource() && IsRotated() && previous.Rotations.GetValueOrDefault(DeploymentSpec.CaRotation) > 0
            ? [OfTlsClients("clients whose CA bundle or certificate is from before the last rotation cannot connect")]
            : [];

    private Lockout OfTlsClients(string cause) => new(User: null, cause) { UsesTls = previous.HasBothPorts ? true : null };

    /// <summary>Returns null unless both sides are known.</summary>
    private CaChange? CompareCas()
    {
        if (!KeepsTls || deployed.Authority is not { } authority || deployed.CertificateOf(previous.Nodes[0].Name) is not { } certificate)
            return null;
        if (tls is { Issuer: TlsIssuer.Files, Files: { } files })
            return new(certificate, authority, CertificateChain.Read(files.Certificate), PemFile.ReadText(files.Authority));
        return Stored is null ? null : new(certificate, authority, Stored.Certificate, Stored.Authority);
    }

    private bool IsRenewed(string node, DateTimeOffset now)
    {
        var certificate = deployed.CertificateOf(node);
        if (tls is { Issuer: TlsIssuer.Files, Files: { } files } && certificate is not null)
        {
            var keepsAuthorities = CertificateChain.Parse(deployed.Authority ?? "").SequenceEqual(CertificateChain.Parse(PemFile.ReadText(files.Authority)));
            return !keepsAuthorities || certificate != CertificateChain.Read(files.Certificate);
        }

        var expiresSoon = CertificateChain.Parse(certificate ?? "") is [var own, ..] && new DateTimeOffset(own.NotAfter) - now < RunningCertificates.RenewalWindow;
        return ChangesSource() || IsRotated() || (tls.Issuer == TlsIssuer.SelfSigned && expiresSoon);
    }

    private bool IsRotated() =>
        tls.Issuer == TlsIssuer.SelfSigned
        && previous.Rotations.GetValueOrDefault(DeploymentSpec.CaRotation, tls.Rotation) != tls.Rotation;

    // Writing out a default, or leaving it out, changes nothing.
    private bool ChangesSource() =>
        (Find("tls.issuer") is { } issuer && (issuer.From ?? "selfSigned") != (issuer.To ?? "selfSigned"))
        || settings.Any(setting => setting.Path.Split('.') is ["tls", "source" or "sourceKind" or "caSecret" or "secretKeys" or "files", ..]);

    private SettingChange? Find(string path) => settings.FirstOrDefault(setting => setting.Path == path);

    private bool Changes(string path) => Find(path) is not null;
}
