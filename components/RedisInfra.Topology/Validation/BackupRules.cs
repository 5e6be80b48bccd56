namespace RedisInfra.Topology;

/// <summary>Validates the <c>backup</c> settings.</summary>
internal static class BackupRules
{
    public static IEnumerable<SettingError> Validate(BackupSettings backup)
    {
        if (backup.Schedule is { } schedule && CronSchedule.Parse(schedule) is null)
        {
            yield return new(
                "backup.schedule", schedule,
                "must be five numeric cron fields, such as `0 3 * * *` for 03:00 UTC daily. Sunday is 0, and ranges must ascend");
        }

        if (backup is { To: null } and ({ Schedule: not null } or { Continuous: true }))
        {
            var setting = backup.Schedule is null ? "backup.continuous" : "backup.schedule";
            yield return CommonRules.Error(
                "backup.to", found: null,
                $"is required with `{setting}`. Set it to `{{ s3: bucket/path }}`, `{{ azureBlob: https://… }}` or `{{ pvc: NAME }}`",
                code: "missing");
        }

        (string Path, int? Value)[] ofArchiver = [("backup.archiveDays", backup.ArchiveDays), ("backup.metricsPort", backup.MetricsPort)];
        foreach (var (path, value) in ofArchiver.Where(setting => setting.Value is not null && !backup.Continuous))
            yield return CommonRules.Error(path, $"{value}", "applies only with `backup.continuous`; remove it", code: "needs-other-setting");

        if (backup.To is { } to)
        {
            foreach (var error in ValidateTarget(to))
                yield return error;
        }
    }

    private static IEnumerable<SettingError> ValidateTarget(BackupTarget to)
    {
        (string Key, string? Value)[] candidates = [("directory", to.Directory), ("pvc", to.Pvc), ("s3", to.S3), ("azureBlob", to.AzureBlob)];
        var targetKeys = candidates.Where(c => c.Value is not null).Select(c => c.Key).ToList();
        if (targetKeys.Count != 1)
        {
            var foundKeys = targetKeys.Count == 0 ? null : string.Join(", ", targetKeys);
            yield return CommonRules.Error(
                "backup.to", foundKeys, "must have exactly one of `directory`, `pvc`, `s3` and `azureBlob`", code: "backup-target-count");
        }

        if (to.Directory is { } directory && IsUrlOrVariable(directory))
        {
            yield return new(
                "backup.to.directory", directory.Split('?')[0],
                "must be a path, and is not expanded. Use `s3` or `azureBlob` for a URL, and `~` for the home folder. To keep a folder of that name, put `./` first");
        }

        if (to.AzureBlob is { } address && !IsContainerUrl(address, hasCredentials: to.Credentials is not null))
        {
            var withoutToken = address.Value.Split('?')[0];
            yield return new(
                "backup.to.azureBlob", withoutToken,
                "must be a container URL without a SAS token, such as https://ACCOUNT.blob.core.windows.net/CONTAINER");
        }

        if (to.S3?.Value is { } bucket && (bucket.Contains(':', StringComparison.Ordinal) || bucket is [] or ['/', ..]))
            yield return new("backup.to.s3", bucket, "must be a bucket name with an optional path, such as `backups/redis`");
        if (to.S3 is null && (to.Region ?? to.Endpoint) is { } found)
        {
            var path = to.Region is null ? "backup.to.endpoint" : "backup.to.region";
            yield return CommonRules.Error(path, found, "applies only to `s3`; remove it", code: "needs-other-setting");
        }
    }

    // Either would become a folder in the project, which is lost with the checkout.
    private static bool IsUrlOrVariable(string directory)
    {
        var startsWithVariable = directory is ['$' or '%', ..];
        // One letter before the colon is a drive.
        var startsWithScheme = directory.Split('/') is [[_, _, .., ':'], "", ..];
        return startsWithVariable || startsWithScheme;
    }

    private static bool IsContainerUrl(string address, bool hasCredentials)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var uri) || uri is not { AbsolutePath.Length: > 1, Query: "" })
            return false;
        return uri.Scheme == "https" || (uri.Scheme == "http" && hasCredentials);
    }
}
