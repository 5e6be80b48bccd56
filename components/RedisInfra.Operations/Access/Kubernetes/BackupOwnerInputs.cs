namespace RedisInfra.Operations;

/// <summary>The variables and the mounted CA from which a backup pod learns whose backups it writes.</summary>
internal static class BackupOwnerInputs
{
    /// <summary>Kubernetes puts this ConfigMap into every namespace.</summary>
    public const string RootCa = "kube-root-ca.crt";

    public const string ProjectVariable = "REDISINFRA_PROJECT";
    public const string SinceVariable = "REDISINFRA_DEPLOYED_AT";
    public const string MountPath = "/etc/redis-cluster-ca";
}
