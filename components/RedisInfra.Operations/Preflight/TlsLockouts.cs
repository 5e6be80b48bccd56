using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Finds the changes to TLS that the <see cref="LockoutGuard"/> must judge.</summary>
internal static class TlsLockouts
{
    public static async Task<ImmutableArray<Lockout>> FindAsync(PreflightRequest request, DeploymentUpdate update, PlannedDeployment next)
    {
        var tls = next.Settings.Tls;
        if (!request.InspectsHosts || update.Previous is not { IsMissing: false, Applied: { Nodes.IsEmpty: false } applied } previous)
            return [];

        var keepsTls = applied.HasTlsPort && tls.Enabled;
        var comparesCas = keepsTls && tls.Issuer != TlsIssuer.SelfSigned;
        var deployed = await DeployedAccess.ReadAsync(comparesCas ? previous.Access : null, applied, previous.Remembered);
        var changes = new TlsChanges(applied, deployed, tls, keepsTls ? request.ChangedSettingsOf(update) : [])
        {
            Stored = comparesCas ? await next.Rules.ReadCertificatesAsync(update) : null,
        };
        return [.. changes.FindUnavoidable()];
    }
}
