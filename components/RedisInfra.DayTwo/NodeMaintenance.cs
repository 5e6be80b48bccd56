using System.Globalization;
using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>
/// The steps of day-two operations that depend on the platform. This class runs the shell commands in the nodes' controls.
/// A platform that needs more has a subclass, which <see cref="KnownMaintenance"/> lists.
/// </summary>
internal class NodeMaintenance(RunningDeployment deployment, TimeProvider time)
{
    /// <summary>Whether the platform has a lock that keeps commands on different machines apart.</summary>
    public virtual bool HasLease => false;

    public virtual bool HasLogs => Deployment.Nodes.All(node => node.Control?.Log is not null);

    /// <summary>The platform's temporary server for the restore drill and for replaying an archive. Null if it has none.</summary>
    public TemporaryServer? TemporaryServer =>
        PlatformAccess.Of(deployment)?.CreateTemporaryServer(time) ?? ShellTemporaryServer.Of(deployment, time);

    /// <summary>Returns null if the deployment has no scheduled backups.</summary>
    public virtual Task<BackupSchedule?> ReadBackupScheduleAsync(CancellationToken stop) => Task.FromResult<BackupSchedule?>(null);

    /// <exception cref="CommandException">The platform has no scheduled backups.</exception>
    public virtual BackupCronJob GetBackupSchedule() =>
        throw CommandException.Usage("unsupported-on-platform", $"{deployment.Name}: only Kubernetes has a backup CronJob. Remove --in-cluster");

    /// <exception cref="CommandException">The platform cannot run an import beside the nodes.</exception>
    public virtual ImportJobs GetImportJobs() =>
        throw CommandException.Usage("unsupported-on-platform", $"{deployment.Name}: is not on Kubernetes. Remove --in-cluster");

    /// <exception cref="CommandException">The platform does not tie a node to a volume that can be lost with a machine.</exception>
    public virtual PodVolumes GetVolumes() =>
        throw CommandException.Usage("unsupported-on-platform", $"{deployment.Name}: --replace-volume needs Kubernetes. Run the update, which recreates a missing volume");

    protected RunningDeployment Deployment => deployment;

    protected TimeProvider Time => time;

    protected ShellCommands Shell => new ShellCommands(time).For(deployment);

    public static NodeMaintenance Of(RunningDeployment deployment, TimeProvider time) =>
        KnownMaintenance.Find(deployment, time) ?? new(deployment, time);

    /// <summary>Returns the owner that the deployment's backups name, or null if it has no record.</summary>
    /// <param name="project">The project's name, for a deployment that does not know its own.</param>
    /// <exception cref="CommandException">The platform does not answer, or the record is damaged.</exception>
    public virtual async Task<BackupOwner?> ReadBackupOwnerAsync(string project, CancellationToken stop)
    {
        if (PlatformAccess.Of(deployment) is not { } access)
            return null;
        var contents = await access.InspectAsync();
        if (contents.Failure is { } failure)
            throw CommandException.Failed($"cannot read the deployment record, because {failure}");
        return contents.Parse() is { } record ? BackupOwners.Of(record, deployment) : null;
    }

    /// <summary>Returns null unless <see cref="HasLease"/> is true.</summary>
    /// <exception cref="CommandException">Another command is using the deployment.</exception>
    public virtual Task<ClusterLease?> TakeLeaseAsync(CancellationToken stop) => Task.FromResult<ClusterLease?>(null);

    /// <exception cref="CommandException">The platform reports an update in progress, or a node that it does not run.</exception>
    public virtual Task RequireSteadyAsync(CancellationToken stop) => Task.CompletedTask;

    /// <exception cref="CommandException">The platform reports that it does not run the node.</exception>
    public virtual Task RequireRunningAsync(RunningNode node, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Lists those of the named nodes that the platform reports as not running, each as <c>NODE: problem</c>.</summary>
    public virtual Task<IReadOnlyList<StatusProblem>> FindStoppedAsync(IEnumerable<string> nodes) =>
        Task.FromResult<IReadOnlyList<StatusProblem>>([]);

    /// <summary>Waits until the nodes use the secrets of the last update, on a platform that delivers them later.</summary>
    /// <param name="certificates">Whether the servers must also have loaded their certificates.</param>
    public virtual Task WaitForSecretsAsync(bool certificates, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Returns why the restart failed, or null.</summary>
    public virtual Task<string?> RestartAsync(RunningNode node, DataWait wait, TimeSpan timeout, CancellationToken stop) =>
        wait.StartAsync(node, node.Control!.Restart, timeout, stop);

    /// <summary>Reports the log's last lines. With <paramref name="follow"/>, it then reports new lines until the log ends.</summary>
    /// <exception cref="CommandException">The log cannot be read.</exception>
    public virtual Task ReadLogAsync(RunningNode node, int lines, bool follow, Action<LogLine> onLine, CancellationToken stop) =>
        LogProcess.ReadAsync(node.Name, LogCommandOf(node, lines, follow), onLine, stop);

    /// <summary>Reports the log of one container of the gateway for external clients.</summary>
    /// <exception cref="NotSupportedException">The platform has no such gateway.</exception>
    public virtual Task ReadLogAsync(GatewayStatus gateway, int lines, bool follow, Action<LogLine> onLine, CancellationToken stop) =>
        throw new NotSupportedException($"{deployment.Name} has no gateway");

    /// <summary>Returns the damage in the node's data files, or else why the node does not serve or could not be inspected.</summary>
    public virtual async Task<(string? Damage, string? Problem)> InspectDamageAsync(RunningNode node, TimeSpan timeout, CancellationToken stop)
    {
        var (damage, _) = await Shell.ReadAsync(node.Control!.Damage!, timeout, stop);
        return (damage, null);
    }

    /// <summary>Starts a damaged node with the data that is still readable. Returns why that failed, or null.</summary>
    public virtual Task<string?> AcceptLossAsync(RunningNode node, TimeSpan timeout, CancellationToken stop) =>
        Shell.RunAsync(node.Control!.AcceptLoss!, timeout, stop);

    protected virtual ProcessRequest LogCommandOf(RunningNode node, int lines, bool follow) => ProcessRequest.Of(node.Control!.Log!)
        .WithVariable("LINES", lines.ToString(CultureInfo.InvariantCulture))
        .WithVariable("FOLLOW", follow ? "yes" : "");
}
