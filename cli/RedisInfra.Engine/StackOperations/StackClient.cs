using System.Collections.Immutable;
using RedisInfra.Backups;
using RedisInfra.Engine.Verifying;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>
/// Runs day-two operations on a deployed stack, whichever engine deployed it. Each method finds the stack again,
/// and takes the same locks and runs the same guards as the CLI's command.
/// </summary>
/// <remarks>
/// A method throws <see cref="StackOperationException"/> if it is refused or fails, and <see cref="SettingsException"/> if the stack file is invalid.
/// </remarks>
/// <param name="directory">The project's directory, or one inside it. Relative paths in other arguments start here.</param>
/// <param name="stack">The stack's name.</param>
public sealed class StackClient(string directory, string stack)
{
    /// <summary>A file with the stack output <c>targets</c>, which is read instead of looking up the stack.</summary>
    public string? Targets { get; init; }

    /// <summary>The kubeconfig file for deployments on Kubernetes. Defaults to the stack's <c>redisinfra:cluster</c>, then <c>KUBECONFIG</c>.</summary>
    public string? Kubeconfig { get; init; }

    /// <summary>The kubeconfig's context.</summary>
    public string? Context { get; init; }

    /// <summary>Receives progress, notes and warnings. By default they are discarded.</summary>
    public TextWriter Log { get; init; } = TextWriter.Null;

    /// <summary>Describes a running deployment, with its addresses and passwords.</summary>
    public Task<RunningDeployment> FindAsync(string deployment, CancellationToken stop = default) =>
        RunAsync(async (_, finder) => (await finder.FindAsync(stop)).Choose(deployment)[0], stop);

    /// <summary>Reads the status of every deployment. A deployment is healthy if its status has no problems.</summary>
    public Task<ImmutableArray<DeploymentStatus>> ReadStatusAsync(CancellationToken stop = default) => RunAsync(async (session, finder) =>
    {
        var found = await finder.FindAsync(stop);
        var recorded = await KeyRecords.ReadAsync(session.FoundState, found.Deployments);
        return ImmutableArray.Create(await new StatusReader(session.Services.Status, session.Services.Verification).ReadAsync(found, recorded));
    }, stop);

    /// <summary>Backs up a deployment, and deletes the backups beyond its <c>backup.keep</c>.</summary>
    /// <param name="to">A directory, <c>s3://BUCKET/path</c>, or the URL of an Azure Blob container. Defaults to the deployment's <c>backup.to</c>.</param>
    public Task<BackupManifest> BackUpAsync(string deployment, string? to = null, CancellationToken stop = default) => RunAsync(async (session, finder) =>
    {
        BackupManifest? taken = null;
        await new StackBackups(session).TakeAsync(await finder.FindAsync(stop), deployment, to, (backup, _, _) => taken = backup, stop);
        return taken!;
    }, stop);

    /// <summary>Loads a backup's keys into a deployment, and checks their number.</summary>
    public Task<KeyTally> RestoreAsync(string deployment, RestoreOptions? options = null, CancellationToken stop = default) => RunAsync(async (session, finder) =>
    {
        options ??= new();
        var restore = new StackRestore(session, await finder.FindAsync(stop), session.Output.WriteLine, confirm: () => true);
        var request = new RestoreRequest(options.Backup, options.Match, options.Overwrite, options.Convert) { LeavesOut = options.LeavesOut }
            .ToMoment(options.At, options.Archive, session.Time);
        return (await restore.RunAsync(deployment, options.From, request, stop))!;
    }, stop);

    /// <summary>Rotates a deployment's generated passwords: increments a counter in the stack file, and updates the stack.</summary>
    /// <param name="user">The only user whose password is rotated, or null for all.</param>
    /// <param name="grace">How long to wait before the previous passwords are revoked. If it is null, they work until the next rotation.</param>
    /// <returns>False with <see cref="Targets"/>, because then only the stack file is edited.</returns>
    public Task<bool> RotatePasswordsAsync(string deployment, string? user = null, TimeSpan? grace = null, CancellationToken stop = default) =>
        RotateAsync(new(deployment, user, Certificates: false), grace, stop);

    /// <summary>Rotates a deployment's CA and certificates: increments a counter in the stack file, and updates the stack.</summary>
    /// <returns>False if you must take a step first, which <see cref="Log"/> names.</returns>
    public Task<bool> RotateCertificatesAsync(string deployment, CancellationToken stop = default) =>
        RotateAsync(new(deployment, User: null, Certificates: true), grace: null, stop);

    private Task<bool> RotateAsync(Rotation rotation, TimeSpan? grace, CancellationToken stop) => StackFile.RestoringEnvironmentAsync(
        () => RunAsync(async (session, finder) => await RotationRun.RunAsync(session, finder, rotation, grace, stop) == RotationOutcome.Rotated, stop));

    private async Task<T> RunAsync<T>(Func<EngineSession, StackFinder, Task<T>> operation, CancellationToken stop)
    {
        try
        {
            var services = ProgramSession.ServicesIn(Path.GetFullPath(UserPath.ExpandHome(directory)));
            var root = services.WorkingDirectory;
            var targets = Targets is null ? null : await TargetsFile.ReadAsync(Targets, input: null, services, stop);
            var project = targets is null ? ProjectFile.Find(root) : ProjectFile.TryFind(root) ?? ProjectFile.New(root);
            var session = new ProgramSession(services, project, stack, TextWriter.Synchronized(Log));
            var cluster = new ClusterSelector(Kubeconfig is null ? null : services.PathOf(Kubeconfig), Context, services.Environment);
            return await operation(session, session.CreateFinder(targets, cluster, needsNodes: true));
        }
        catch (Exception e) when (e is CommandException or BackupException)
        {
            throw new StackOperationException(e);
        }
    }
}
