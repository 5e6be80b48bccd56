using System.Collections.Concurrent;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Checks that no TLS port accepts plain text, and warns if a certificate or its CA expires soon.</summary>
/// <remarks>
/// <para>Every node rejects connections without TLS, and has a valid certificate. The check warns 30 days before a certificate expires.</para>
/// </remarks>
internal sealed class TlsCheck(TimeProvider time) : Check("tls")
{
    /// <summary>
    /// How long before expiry the check warns. Updates renew self-signed certificates three months before expiry, so it takes two months without one.
    /// </summary>
    private static readonly TimeSpan s_expiryWarning = TimeSpan.FromDays(30);

    public TlsCheck()
        : this(TimeProvider.System)
    {
    }

    public override Applicability ApplicabilityTo(RunningDeployment deployment) =>
        Applicability.OnlyIf(deployment.HasTlsPort, otherwise: "connections aren't encrypted");

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var expiries = new ConcurrentBag<DateTimeOffset>();
        var problems = await EachAsync(context.Deployment.Nodes, async planned =>
        {
            var node = planned with { Port = planned.BothPorts?.Tls ?? planned.Port };
            if (await context.Nodes.PingWithoutTlsAsync(node) is { } answer)
                return [$"{node.Name} answers without encryption: {answer} [plaintext-accepted]"];
            expiries.Add(await context.Nodes.ReadCertificateExpiryAsync(node));
            return [];
        });
        var earliestExpiry = expiries.IsEmpty ? DateTimeOffset.MaxValue : expiries.Min();
        var until = earliestExpiry.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var result = context.Deployment.HasBothPorts ? "accepted TLS beside plain text" : "refused plain text";
        var finding = new Finding(problems, $"{Count(context.Deployment.Nodes.Length, "node")} {result}; certificates are valid until {until}");
        if (earliestExpiry - time.GetUtcNow() >= s_expiryWarning)
            return finding;
        return finding with
        {
            Warning = $"a certificate, or a CA in its chain, expires on {until}; renew it. `up` renews certificates issued by the deployment's own CA [certificate-expires-soon]",
        };
    }
}
