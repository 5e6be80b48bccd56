using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>What stands against a deployment's backups.</summary>
internal static class BackupRules
{
    // Minute, hour, day of the month, month, day of the week: Kubernetes takes no 7 for Sunday.
    private static readonly (int Least, int Most)[] s_fields = [(0, 59), (0, 23), (1, 31), (1, 12), (0, 6)];

    public static IEnumerable<SettingError> Validate(BackupSettings backup)
    {
        if (backup.Schedule is { } schedule && !IsSchedule(schedule))
            yield return new("backup.schedule", schedule, "must be five numeric cron fields, such as `0 3 * * *` for 03:00 UTC daily. Sunday is 0, and ranges must ascend");
        if (backup is { Schedule: not null, To: null })
            yield return new("backup.to", Found: null, "is required with `backup.schedule`. Set it to `{ s3: bucket/path }`, `{ azureBlob: https://… }` or `{ pvc: NAME }`") { Code = "missing" };
        if (backup.To is { } to)
        {
            foreach (var error in Target(to))
                yield return error;
        }
    }

    private static IEnumerable<SettingError> Target(BackupTarget to)
    {
        var places = new[] { ("directory", to.Directory), ("pvc", to.Pvc), ("s3", to.S3), ("azureBlob", to.AzureBlob) }.Where(p => p.Item2 is not null).Select(p => p.Item1).ToList();
        if (places.Count != 1)
            yield return new("backup.to", places.Count == 0 ? null : string.Join(", ", places), "must have exactly one of `directory`, `pvc`, `s3` and `azureBlob`") { Code = "backup-target-count" };
        if (to.AzureBlob is { } address && !(Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri is { AbsolutePath.Length: > 1, Query: "" } && (uri.Scheme == "https" || (uri.Scheme == "http" && to.Credentials is not null))))
            yield return new("backup.to.azureBlob", address.Split('?')[0], "must be a container URL without a SAS token, such as https://ACCOUNT.blob.core.windows.net/CONTAINER");
        if (to.S3 is { } bucket && (bucket.Contains(':', StringComparison.Ordinal) || bucket.StartsWith('/')))
            yield return new("backup.to.s3", bucket, "must be a bucket name with an optional path, such as `backups/redis`");
        if (to.S3 is null && (to.Region ?? to.Endpoint) is { } found)
            yield return new(to.Region is null ? "backup.to.endpoint" : "backup.to.region", found, "applies only to `s3`; remove it") { Code = "needs-other-setting" };
    }

    private static bool IsSchedule(string text)
    {
        var fields = text.Split(' ');
        return fields.Length == s_fields.Length && fields.Zip(s_fields).All(f => f.First.Split(',').All(part => IsPart(part, f.Second)));
    }

    // As in 5, 1-5, *, */15, 0-30/10.
    private static bool IsPart(string part, (int Least, int Most) bounds)
    {
        int? Number(string text) => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= bounds.Most ? number : null;
        var words = part.Split('/');
        return words.Length <= 2 && (words.Length == 1 || Number(words[1]) >= 1)
            && (words[0] == "*" || (words[0].Split('-') is { Length: <= 2 } ends && bounds.Least <= Number(ends[0]) && Number(ends[0]) <= Number(ends[^1])));
    }
}
