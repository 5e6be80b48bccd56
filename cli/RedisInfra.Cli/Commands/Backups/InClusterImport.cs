using System.CommandLine;
using RedisInfra.Engine;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Commands;

/// <summary>Runs <c>import</c> or <c>compare</c> in a Job, for <c>--in-cluster</c>.</summary>
internal sealed class InClusterImport(Session session, DeployedStack stack, RunningDeployment target, ImportRequest request)
{
    public const string OptionName = "--in-cluster";

    private readonly ImportJobs _jobs = NodeMaintenance.Of(target, session.Time).GetImportJobs();

    public static Option<bool> CreateOption(string more = "") => new(OptionName)
    {
        Description = $"Run in a Job in the deployment's namespace, which reaches a source inside Kubernetes{more}",
    };

    /// <summary>Attaches to the deployment's import, or else starts one.</summary>
    /// <param name="mayStart">Asked before a new import is started.</param>
    /// <param name="isCutOverRequested">Null for an import without a cut-over.</param>
    public async Task<int> ImportAsync(Func<bool> mayStart, Func<bool>? isCutOverRequested, CancellationToken stop)
    {
        var view = session.CreateView(json: false);
        if (await _jobs.FindImportAsync(request, stop) is { } job)
        {
            view.Print($"attached to the import in the Job {job.Name}; its log follows from the start");
        }
        else
        {
            if (!mayStart())
                return ExitCodes.Failed;
            // Once the pod exists, it locks the deployment itself.
            await using var held = await stack.LockDeploymentAsync(target, stop);
            job = await _jobs.StartImportAsync(request, held.Stop);
            view.Print($"the import runs in the Job {job.Name}, and goes on if this command ends. Run the same command to attach again");
            await view.WhileAsync("waiting for the Job's pod", () => job.WaitForImportToStartAsync(held.Stop));
        }

        var report = new PodReport(view.Print, session.Warn, view.Progress);
        var exitCode = await view.WhileAsync($"importing to {target.Name}", () => job.FollowImportAsync(report, isCutOverRequested, stop));
        if (exitCode == ExitCodes.Done)
            await new LossRecovery(session, target, view.Print).AfterImportAsync(request, stop);
        return exitCode;
    }

    public async Task<int> CompareAsync(CancellationToken stop)
    {
        var view = session.CreateView(json: false);
        var job = await _jobs.StartComparisonAsync(request, stop);
        var report = new PodReport(view.Print, session.Warn, view.Progress);
        return await view.WhileAsync($"comparing {target.Name}", () => job.FollowComparisonAsync(report, stop));
    }
}
