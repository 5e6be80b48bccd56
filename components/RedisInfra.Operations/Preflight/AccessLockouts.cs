using System.Collections.Immutable;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Finds the changes to TLS and to the users that the <see cref="LockoutGuard"/> must judge.</summary>
internal static class AccessLockouts
{
    public static async Task<ImmutableArray<Lockout>> FindAsync(PreflightRequest request, DeploymentUpdate update, PlannedDeployment next)
    {
        var tls = next.Settings.Tls;
        if (!request.InspectsHosts || update.Previous is not { IsMissing: false, Applied: { Nodes.IsEmpty: false } applied } previous)
            return [];

        var keepsTls = applied.HasTlsPort && tls.Enabled;
        var comparesCas = keepsTls && tls.Issuer != TlsIssuer.SelfSigned;
        var settings = request.ChangedSettingsOf(update);
        var changesUsers = settings.Any(setting => setting.Path.StartsWith("auth.", StringComparison.Ordinal));
        var deployed = await DeployedAccess.ReadAsync(comparesCas || changesUsers ? previous.Access : null, applied, previous.Remembered);
        var changes = new TlsChanges(applied, deployed, tls, settings)
        {
            Stored = comparesCas ? await next.Rules.ReadCertificatesAsync(update) : null,
        };
        var users = new UserChanges(applied, deployed, next, settings, TimeProvider.System.GetUtcNow());
        return [.. changes.FindUnavoidable(), .. users.FindUnavoidable()];
    }
}
