using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>
/// Validates the platform-independent rules for a deployment's settings, before planning. Error paths start at the deployment:
/// <c>memory.maxmemory</c>.
/// </summary>
internal static class SettingsRules
{
    /// <summary>The lowest port that does not need root.</summary>
    internal const int MinPort = 1024;

    internal const int MaxPort = 65000;

    internal const string PortRangeReason = "lower ports need root";

    internal const int MaxRotation = 1_000_000;

    internal const string RotationRangeReason = "this is a counter, so raise it by one for each rotation";

    public static IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings) => Validate(topology, settings, isManaged: false);

    /// <param name="isManaged">Whether a managed service runs the servers.</param>
    internal static IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings, bool isManaged)
    {
        var topologyErrors = topology.Validate().Concat(isManaged ? [] : topology.ValidateSelfHosted()).ToList();
        var otherErrors = Limits.Validate("", settings)
            .Concat(ValidateFailover(settings.Failover))
            .Concat(BudgetRules.Validate(settings.Verification.Budgets))
            .Concat(VerificationRules.Validate(settings.Verification).Select(error => error.Under("verification")))
            .Concat(UserRules.Validate(settings.Auth))
            .Concat(TeamRules.Validate(settings.Auth))
            .Concat(ModuleAclRules.Validate(settings))
            .Concat(TlsRules.Validate(settings.Tls))
            .Concat(ExistingSecretRules.Validate(settings))
            .Concat(NetworkRules.Validate(settings.Networking))
            .Concat(ValidateAlertNames(settings.Monitoring.Alerts))
            .Concat(BackupRules.Validate(settings.Backup))
            .Concat(DirectiveRules.Validate(topology, settings))
            .Concat(ExtraDirectiveRules.Validate(settings));

        // The memory budget depends on the number of replicas, so it is checked only if the topology is valid.
        if (topologyErrors.Count > 0)
            return topologyErrors.Concat(otherErrors);
        return otherErrors.Concat(ValidateMemory(topology, settings));
    }

    /// <summary>Returns the warnings about valid settings of self-hosted nodes.</summary>
    internal static IEnumerable<SettingAdvice> Advise(RedisTopology topology, RedisSettings settings) =>
        [.. AdviseOnMemory(topology, settings), .. DefaultDirectives.Advise(settings), .. ModuleAclRules.Advise(settings.Auth)];

    private static IEnumerable<SettingAdvice> AdviseOnMemory(RedisTopology topology, RedisSettings settings)
    {
        var budget = MemoryBudget.For(settings, topology.Shape(settings));
        if (budget.MaxMemory > budget.Fits)
        {
            yield return new("memory.maxmemory",
                $"{budget.MaxMemory} is above the estimated {budget.Fits} that fits a limit of {settings.Memory.Limit} ({budget.Explain()}). "
                + "A full node may be OOM-killed, so consider raising `memory.limit` [maxmemory-above-estimate]",
                IsWarning: true);
        }
    }

    private static IEnumerable<SettingError> ValidateMemory(RedisTopology topology, RedisSettings settings)
    {
        var budget = MemoryBudget.For(settings, topology.Shape(settings));
        if (budget.Fits < MemoryBudget.Least)
        {
            var message = string.Create(
                CultureInfo.InvariantCulture,
                $"leaves {budget.Fits} for data, less than the minimum of {MemoryBudget.Least} ({budget.Explain()}); raise the limit");
            yield return CommonRules.Error("memory.limit", settings.Memory.Limit, message);
        }
        else if (settings.Memory.MaxMemory is { } maxMemory && (maxMemory >= settings.Memory.Limit || maxMemory < MemoryBudget.Least))
        {
            var message = string.Create(
                CultureInfo.InvariantCulture,
                $"must be at least {MemoryBudget.Least}, and below the limit of {settings.Memory.Limit}, which safely fits {budget.Fits} "
                + $"({budget.Explain()}); raise `memory.limit` or remove `maxmemory`");
            yield return CommonRules.Error("memory.maxmemory", maxMemory, message, code: "out-of-range");
        }
        else if (settings.Memory.ReplicaBuffer is { } buffer)
        {
            foreach (var error in ValidateReplicaBuffer(buffer, budget, settings.Memory.Limit))
                yield return error;
        }
    }

    private static IEnumerable<SettingError> ValidateReplicaBuffer(MemorySize buffer, MemoryBudget budget, MemorySize limit)
    {
        const string Path = "memory.replicaBuffer";
        if (budget.ReservedReplicaBuffer.Bytes == 0)
        {
            yield return CommonRules.Error(Path, buffer, "the deployment has no replicas; remove this setting", code: "conflicting-settings");
        }
        else if (buffer < budget.Backlog || buffer > budget.LargestReplicaBuffer)
        {
            // The backlog is the minimum, because Redis treats a limit below the backlog's size as that size.
            var message = $"must be between {budget.Backlog}, the replication backlog, and {budget.LargestReplicaBuffer}, which is what a limit of {limit} "
                + $"leaves beside a maxmemory of {budget.MaxMemory}; for a larger buffer, raise `memory.limit` or lower `memory.maxmemory`";
            yield return CommonRules.Error(Path, buffer, message, code: "out-of-range");
        }
    }

    private static IEnumerable<SettingError> ValidateAlertNames(AlertSettings alerts)
    {
        var turnedOff = alerts.Off.Select((name, i) => (Name: name, Path: $"monitoring.alerts.off[{i}]"));
        var withThreshold = alerts.Thresholds.Keys.Select(name => (Name: name, Path: $"monitoring.alerts.thresholds.{name}"));
        foreach (var (alert, path) in turnedOff.Concat(withThreshold))
        {
            if (!AlertRules.Names.Contains(alert, StringComparer.Ordinal))
                yield return CommonRules.Error(path, alert, NameSuggestions.Message("alert", alert, AlertRules.Names), code: "unknown-value");
        }
    }

    private static IEnumerable<SettingError> ValidateFailover(FailoverSettings failover)
    {
        if (failover.Timeout is { } timeout && timeout < 2 * failover.DownAfter)
        {
            yield return CommonRules.Error("failover.timeout", Duration.Format(timeout),
                $"must be at least twice `downAfter` ({Duration.Format(failover.DownAfter)}), or failovers time out before they can succeed; "
                + "remove it to use the default of three times `downAfter`");
        }
    }
}
