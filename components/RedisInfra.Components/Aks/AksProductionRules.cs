using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>What production requires of an AKS cluster that we create. Error paths are relative to its settings.</summary>
internal static class AksProductionRules
{
    public const string OpenToInternet = "the API server is open to the internet, and accepts administrator certificates that bypass Entra. "
        + "List your public addresses in `authorizedRanges`, or set `azureRbac: true` without `localAccounts`. To keep it open, give the reason in `openBecause`";

    /// <summary>Whether a leaked kubeconfig would make anyone, anywhere, the cluster's administrator, and the settings give no reason for that.</summary>
    public static bool IsOpenWithoutReason(AksSettings settings)
    {
        var admitsInternet = settings.AuthorizedRanges.IsEmpty || settings.AuthorizedRanges.Any(AuthorizedRange.IsVast);
        var acceptsCertificates = settings.LocalAccounts ?? !settings.UsesEntra;
        return !settings.Existing && admitsInternet && acceptsCertificates && string.IsNullOrWhiteSpace(settings.OpenBecause);
    }

    public static IEnumerable<SettingError> Validate(AksSettings settings) =>
        IsOpenWithoutReason(settings) ? [ProductionRules.Error("authorizedRanges", found: null, OpenToInternet)] : [];
}
