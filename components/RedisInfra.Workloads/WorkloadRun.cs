using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Workloads;

/// <summary>Runs workloads against a deployment concurrently, each with its own client.</summary>
internal sealed class WorkloadRun(TimeProvider time)
{
    private static readonly TimeSpan s_progressInterval = TimeSpan.FromSeconds(6);

    /// <param name="workloads">The workloads, each with its targets.</param>
    /// <param name="meanwhile">Runs alongside the workloads, which stop when it completes. Returns whether it disturbed the deployment.</param>
    /// <param name="say">Called with progress messages.</param>
    public async Task<ImmutableArray<WorkloadResult>> RunAsync(
        RunningDeployment deployment, IReadOnlyDictionary<WorkloadKind, WorkloadSettings> workloads, Func<Task<bool>> meanwhile, Action<string> say)
    {
        if (!deployment.ReachableFromHere)
        {
            await meanwhile();
            return [.. workloads.Keys.Select(kind => new WorkloadResult
            {
                Name = WireName.Of(kind),
                Status = VerificationStatus.NotApplicable,
                Detail = "the deployment can only be reached from inside its network",
            })];
        }

        var run = Guid.NewGuid().ToString("N", CultureInfo.InvariantCulture)[..8];
        var running = new List<RunningWorkload>();
        var results = new List<WorkloadResult>();
        try
        {
            foreach (var (kind, settings) in workloads)
            {
                try
                {
                    running.Add(await RunningWorkload.BeginAsync(deployment, kind, settings, run, time));
                }
                catch (Exception e) when (RedisFailure.Is(e))
                {
                    results.Add(new() { Name = WireName.Of(kind), Status = VerificationStatus.Failed, Detail = RedisFailure.ReasonOf(e) });
                }
            }

            void ReportProgress(object? state) =>
                say($"running workloads on {deployment.Name}: {running.Sum(w => w.Answered)} operations, {running.Sum(w => w.Failed)} failed");

            await using var progressTimer = time.CreateTimer(ReportProgress, state: null, s_progressInterval, s_progressInterval);
            var disturbed = await meanwhile();
            return [.. results, .. await Task.WhenAll(running.Select(workload => workload.EndAsync(disturbed)))];
        }
        finally
        {
            foreach (var workload in running)
                await workload.DisposeAsync();
        }
    }
}
