using RedisInfra.Backups;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Engine;

/// <summary>Diagnoses a stack's deployments at the same time. It takes no lock, so it also works during an update.</summary>
internal sealed class StackDiagnosis(StackSession session, DeployedStack stack)
{
    public DeployedStack Stack => stack;

    /// <summary>Whether the keys are measured in each deployment's newest backup.</summary>
    public bool ReadsBackups { get; init; }

    /// <summary>Where those backups are. Null for each deployment's <c>backup.to</c>.</summary>
    public string? BackupLocation { get; init; }

    /// <param name="statuses">The status of all deployments, which is being read.</param>
    /// <exception cref="BackupException">A backup is needed, and there is none.</exception>
    public async Task<DiagnosisReport> RunAsync(Task<DeploymentStatus[]> statuses, CancellationToken stop)
    {
        var reachable = stack.Deployments.Where(deployment => !stack.Unreachable.ContainsKey(deployment.Name));
        var read = await Task.WhenAll(reachable.Select(deployment => ReadAsync(deployment, statuses, stop)));
        var unreachable = (await statuses).Where(status => stack.Unreachable.ContainsKey(status.Name));
        var evidence = read.Concat(unreachable.Select(status => new DeploymentEvidence { Status = status }));
        return DiagnosisReport.Of(session.Stack, session.Time.GetUtcNow(), [.. evidence]);
    }

    private async Task<DeploymentEvidence> ReadAsync(
        RunningDeployment deployment, Task<DeploymentStatus[]> statuses, CancellationToken stop)
    {
        async Task<DeploymentStatus> StatusAsync() => (await statuses).First(status => status.Name == deployment.Name);

        var exactKeys = ReadsBackups ? await MeasureBackupAsync(deployment, stop) : null;
        var signedIn = await session.Services.Verification.SignInAsync(deployment, stop);
        using var reader = new EvidenceReader(signedIn, session.Time) { ExactKeys = exactKeys };
        return await reader.ReadAsync(StatusAsync(), stop);
    }

    private async Task<KeyProfile> MeasureBackupAsync(RunningDeployment deployment, CancellationToken stop)
    {
        var store = await new StackBackups(session).OpenToReadAsync(stack, deployment, BackupLocation);
        var path = BackupManifest.PathOf(session.Stack, deployment.Name);
        var owner = await new StackBackups(session).FindOwnerAsync(deployment, stop);
        var newest = await new BackupCatalog(store, session.Warn) { Owner = owner }.ReadNewestAsync(path, stop);
        return await BackupKeyReader.ReadAsync(store, newest, stop);
    }
}
