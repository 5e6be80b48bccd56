using System.Net;
using RedisInfra.Backups;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Runs the archivers of a stack's deployments on this machine. They take no lock, because they must go on during updates.</summary>
/// <param name="find">Looks up the stack's deployments as they are now.</param>
internal sealed class StackArchive(StackSession session, Func<CancellationToken, Task<DeployedStack>> find)
{
    /// <summary>Archives the named deployment, or all that have <c>backup.continuous</c>, until it is cancelled or one archiver fails.</summary>
    public async Task RunAsync(string? deployment, CancellationToken stop)
    {
        var stack = await find(stop);
        var config = session.ReadSettingsOf(stack);
        var chosen = stack.Choose(deployment);
        var archived = chosen.Where(target => StackBackups.SettingsOf(config, target) is { Continuous: true }).ToList();
        if (archived.Count == 0)
        {
            var reason = chosen.All(target => target.Service is not null)
                ? "a managed service offers no replication stream"
                : "`backup.continuous` is off. Set it, and deploy, which reserves the nodes' memory for the archiver";
            throw CommandException.Usage("no-archive", $"{string.Join(", ", chosen.Select(target => target.Name))}: {reason}");
        }

        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var running = archived.ConvertAll(target => ArchiveAsync(stack, target, StackBackups.SettingsOf(config, target)!, ending.Token));
        await Task.WhenAny(running);
        await ending.CancelAsync();
        await Task.WhenAll(running);
    }

    private async Task ArchiveAsync(DeployedStack stack, RunningDeployment target, BackupSettings settings, CancellationToken stop)
    {
        var isOpen = false;
        async Task<IBackupStore> OpenAsync()
        {
            try
            {
                var store = await new StackBackups(session).OpenToReadAsync(stack, target, from: null);
                isOpen = true;
                return store;
            }
            catch (Exception e) when (isOpen && e is CommandException or SettingsException or IOException)
            {
                // A stack file that is being edited must not end a running archiver.
                throw new BackupException($"the storage fails, and cannot be opened again: {e.Message}", e);
            }
        }

        BackupOwner? owner = null;
        async Task<BackupOwner?> IdentifyAsync(RunningDeployment running, CancellationToken limited) =>
            owner = await BackupOwners.FindAsync(running, session.Project.Name, owner, session.Warn, limited);

        var archiver = new Archiver(session.Stack, OpenAsync, session.Time)
        {
            Identify = IdentifyAsync,
            Days = settings.ArchiveDays,
            MetricsAddress = settings.MetricsPort is { } port ? new(IPAddress.Loopback, port) : null,
            SharesDisks = true,
            Print = session.Output.WriteLine,
            Warn = session.Warn,
        };
        await archiver.RunAsync(target, async token => (await find(token)).Choose(target.Name)[0], stop);
    }
}
