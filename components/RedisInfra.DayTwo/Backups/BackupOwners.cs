using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>Finds the owner that a running deployment's backups name.</summary>
internal static class BackupOwners
{
    /// <summary>Reads the owner from the deployment's platform. If that fails, it warns and uses the deployment's address.</summary>
    /// <param name="project">The project's name, for a deployment that does not know its own.</param>
    /// <param name="known">An earlier result, which stands while the platform has no answer.</param>
    public static async Task<BackupOwner> FindAsync(
        RunningDeployment deployment, string project, BackupOwner? known, Action<string> warn, CancellationToken stop)
    {
        try
        {
            if (await NodeMaintenance.Of(deployment, TimeProvider.System).ReadBackupOwnerAsync(project, stop) is { } owner)
                return owner;
        }
        catch (CommandException e)
        {
            if (known is null)
                warn($"{deployment.Name}: its backups' owner cannot be read, so its address is used: {e.Message} [backup-owner-unknown]");
        }

        return known ?? OfAddress(deployment, project);
    }

    public static BackupOwner Of(DeploymentRecord record, RunningDeployment deployment) =>
        new(Digest.Of(record.FirstId ?? record.Id), record.Owner.Project, PlaceOf(deployment)) { Since = record.CreatedAt };

    /// <summary>A managed service has no record, but its address is unique.</summary>
    private static BackupOwner OfAddress(RunningDeployment deployment, string project) =>
        new(Digest.Of($"{project} {deployment.Nodes[0].Address}"), project, PlaceOf(deployment));

    // A node's host is left out, because a new site has another.
    private static string PlaceOf(RunningDeployment deployment) =>
        deployment.Service is null ? $"port {deployment.DataNodes.First().Port}" : deployment.Nodes[0].Host;
}
