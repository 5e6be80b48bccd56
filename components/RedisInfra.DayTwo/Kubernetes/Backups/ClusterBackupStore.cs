using System.Text;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Opens the <c>backup.to</c> of a deployment on Kubernetes from outside the cluster.</summary>
internal static class ClusterBackupStore
{
    /// <summary>The error code for backups that only a pod can reach.</summary>
    public const string InClaim = "backups-in-claim";

    private const string Key = "credentials";

    /// <summary>Uses the credentials in the Secret that <c>backup.to.credentials</c> names, or this machine's identity if that Secret cannot be read.</summary>
    /// <param name="root">The directory at which a relative path starts.</param>
    /// <param name="option">The option that names another place, for messages.</param>
    /// <exception cref="CommandException">The target is a PersistentVolumeClaim.</exception>
    public static async Task<IBackupStore> OpenAsync(
        string deployment, BackupTarget to, string root, Func<PlatformAccess?> access, string option, Action<string> warn)
    {
        if (to.Pvc is { } claim)
        {
            throw CommandException.Usage(
                InClaim,
                $"{deployment}: backup.to.pvc: {claim}: only a pod can mount the claim. Pass {option} with a directory or a bucket, or use a Job from the CronJob {deployment}-backup: `backups` and `restore` do that with --in-cluster");
        }

        var target = (to with { Credentials = null }).In(root);
        if (to is not { Credentials: { } secret, Directory: null } || await FindCredentialsAsync(secret, access, warn) is not { } credentials)
            return BackupStores.Open(target);

        // The credentials file can be deleted right away, because a store reads it when it is opened.
        var directory = Directory.CreateTempSubdirectory("redisinfra-backup-");
        try
        {
            var file = Path.Combine(directory.FullName, Key);
            PrivateFile.Replace(file, Encoding.UTF8.GetBytes(credentials));
            return BackupStores.Open(target with { Credentials = file });
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    private static async Task<string?> FindCredentialsAsync(string secret, Func<PlatformAccess?> access, Action<string> warn)
    {
        string reason;
        try
        {
            if (access() is KubernetesAccess cluster && (await cluster.Objects.ReadSecretAsync(secret))?.GetValueOrDefault(Key) is { } credentials)
                return credentials;
            reason = $"there is no such Secret with the key `{Key}`";
        }
        catch (CommandException e)
        {
            reason = e.Message;
        }

        warn($"backup.to.credentials: {secret}: {reason}. Using this machine's identity instead [credentials-unavailable]");
        return null;
    }
}
