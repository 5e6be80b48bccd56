namespace RedisInfra.Topology;

/// <summary>Validates the hold and the probe of the drills. Error paths are keys of <c>verification</c>.</summary>
internal static class VerificationRules
{
    /// <summary>A service on the `local` platform starts a crashed node by itself after five minutes.</summary>
    public static readonly TimeSpan MaxHold = TimeSpan.FromMinutes(2);

    public static IEnumerable<SettingError> Validate(VerificationSettings settings)
    {
        foreach (var error in CommonRules.ValidateRange("hold", settings.Hold ?? TimeSpan.Zero, TimeSpan.Zero, MaxHold, "0s holds no fault"))
            yield return error;

        // The value is not shown, because it may hold a secret.
        if (settings.Probe is { } probe && !IsHttpUrl(probe))
        {
            yield return CommonRules.Error(
                "probe", found: null, "must be a URL that starts with http:// or https://, such as https://shop.example.com/health", code: "invalid-probe");
        }

        if (Uri.TryCreate(settings.Probe, UriKind.Absolute, out var url) && url.UserInfo.Split(':', 2) is [_, var password]
            && SecretPlaceholder.Describe(Uri.UnescapeDataString(password)) is { } placeholder)
        {
            yield return CommonRules.Error("probe", found: null, $"its password {placeholder}. Supply the password itself", code: SecretPlaceholder.Code);
        }

        var budgets = settings.Budgets.Own.Values.Append(settings.Budgets.All);
        if (settings.Probe is null && budgets.Any(budget => budget.ProbeGap is not null))
        {
            yield return CommonRules.Error(
                "probe", found: null, "is missing, so the budget `probeGap` limits nothing. Set it, or remove that budget", code: "missing");
        }
    }

    private static bool IsHttpUrl(string text) => Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https";
}
