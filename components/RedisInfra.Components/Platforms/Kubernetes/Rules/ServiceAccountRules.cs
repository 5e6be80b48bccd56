using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Validates the existing ServiceAccounts that the pods use.</summary>
internal static class ServiceAccountRules
{
    public static IEnumerable<SettingError> Errors(KubernetesPlatform platform, string deployment)
    {
        if (platform.ServiceAccount == deployment)
        {
            yield return new("platform.serviceAccount", deployment,
                "is the name of the account that the deployment creates without this setting, and that an update with it deletes; "
                + "use an account with another name, or remove this setting")
            { Code = "conflicting-settings" };
        }
    }

    public static IEnumerable<SettingAdvice> Advise(KubernetesPlatform platform, BackupSettings backup)
    {
        if (platform.BackupServiceAccount is not null && backup.Schedule is null)
            yield return new("platform.backupServiceAccount", "has no effect without `backup.schedule`; set a schedule, or remove this setting", IsWarning: true);
    }
}
