using System.Globalization;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>
/// The owner of a deployment's backups on Kubernetes: its project, its namespace and its cluster's CA. A backup pod has
/// no right in the cluster and a rendered deployment has no record, but both these and the CLI can read all three.
/// </summary>
internal static class ClusterBackupOwner
{
    private const string Key = "ca.crt";

    /// <exception cref="CommandException">The cluster does not answer, or does not publish its CA.</exception>
    public static async Task<BackupOwner> ReadAsync(KubernetesAccess access, string project, CancellationToken stop)
    {
        var authority = (await access.Objects.ReadConfigMapAsync(BackupOwnerInputs.RootCa))?.GetValueOrDefault(Key)
            ?? throw CommandException.Failed($"the namespace {access.Namespace} has no ConfigMap {BackupOwnerInputs.RootCa}");
        var marked = await DeploymentOwner.FindAsync(access, stop);
        return Of(marked?.Project ?? project, access.Namespace, authority) with { Since = await ReadCreationAsync(access) };
    }

    /// <summary>Returns null in a pod that an earlier release has deployed.</summary>
    public static async Task<BackupOwner?> ReadInPodAsync(RunningDeployment deployment, CancellationToken stop)
    {
        if (Environment.GetEnvironmentVariable(BackupOwnerInputs.ProjectVariable) is not { } project)
            return null;
        var authority = await File.ReadAllTextAsync($"{BackupOwnerInputs.MountPath}/{Key}", stop);
        var since = Environment.GetEnvironmentVariable(BackupOwnerInputs.SinceVariable);
        return Of(project, KubernetesAccess.NamespaceOf(deployment), authority) with
        {
            Since = since is null ? null : DateTimeOffset.Parse(since, CultureInfo.InvariantCulture),
        };
    }

    public static async Task<DateTimeOffset?> ReadCreationAsync(KubernetesAccess access) =>
        (await access.Objects.FindConfigMapAsync(KubernetesLayout.FormConfigMap(access.Name)))?.Metadata.CreationTimestamp;

    public static BackupOwner Of(string project, string ns, string authority)
    {
        // Some clusters append certificates that they renew often.
        var first = authority.Split("-----END", 2)[0].Trim();
        return new(Digest.Of($"{project} {ns} {first}"), project, $"namespace {ns}");
    }
}
