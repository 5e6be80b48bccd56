using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Decides whether one run of a drill passed, failed, or measured only a stall of its own connection.</summary>
internal sealed class DrillVerdict(
    DrillScript script, DrillRun run, DrillMeasurements measurements, WitnessReport witnessed, PathStalls stalls, RestartTimes? restart)
{
    private RestartTimes? AwaitedRestart => run.PromotedAt is null ? restart : null;

    private string Stalled => "the drill's own connection"
        + (run.Deployment.Gateway is { } tunnel ? $" through {tunnel.Description}" : "")
        + string.Create(CultureInfo.InvariantCulture, $" stalled for {stalls.Within(long.MinValue, long.MaxValue).TotalSeconds:0.0} s");

    /// <param name="configured">The limits that the user has set.</param>
    public DrillResult Judge(LossCount count, DrillBudget configured)
    {
        var (result, durableLost) = (count.Result, count.DurableLost);
        var budget = configured.OrDefault(run.Deployment, script.Kind, AwaitedRestart);
        // Eviction may cause lost writes and stale reads regardless of the fault.
        if (result.HasEvictions)
            (budget, durableLost) = (budget with { StaleReads = null }, null);
        result = result with { Limits = budget.LimitsOf(result, durableLost) };

        List<string> problems = [.. Problems(count), .. budget.ExceededBy(result, durableLost), .. witnessed.Problems(budget)];
        var failsWithoutStalls = (run.HasFailed && !stalls.Covers(run.FailedAt))
            || (count.Problem is not null && !stalls.Covers(count.FailedAt))
            || witnessed.Problems(budget).Any()
            || budget.ExceededBy(measurements.MeasureOutage(result, except: stalls), durableLost).Any();
        if (problems.Count > 0 && !failsWithoutStalls)
        {
            var detail = $"{Stalled}: even the undisturbed nodes did not answer. The deployment was therefore not judged. "
                + "Repeat the drill from a machine that is less busy or nearer to the nodes [measurement-stalled]";
            return result with { Inconclusive = true, Detail = string.Join("; ", [detail, .. Problems(count)]) };
        }

        ImmutableArray<string> warnings = [.. Warnings(result), .. witnessed.Warnings(budget)];
        return result with
        {
            Status = problems.Count == 0 ? VerificationStatus.Passed : VerificationStatus.Failed,
            Detail = string.Join("; ", Summary(result, configured).Concat(problems)),
            Warnings = warnings.IsEmpty ? null : warnings,
        };
    }

    private IEnumerable<string> Problems(LossCount count)
    {
        if (run.HasFailed)
            yield return run.Problem;
        if (count.Problem is not null)
            yield return count.Problem;
    }

    private IEnumerable<string> Summary(DrillResult result, DrillBudget configured)
    {
        if (run.HasFailed)
            yield break;
        yield return $"{script.Summarize(run)}, {measurements.Summary}";
        if (result.HasEvictions)
            yield return "keys were evicted during the drill, which may explain missing writes";
        if (configured.WriteGap is null && AwaitedRestart is { } awaited)
            yield return awaited.DescribeAllowance();
    }

    private IEnumerable<string> Warnings(DrillResult result)
    {
        if (result.StalledMs is not null)
            yield return $"{Stalled}, so the measured times may be too long [measurement-stalled]";
        if (measurements.PipelineFailure is { } failure)
            yield return $"the writes that the resuming primary loses were not counted: {failure}";
        if (script.FailsOver && restart?.AdviseOn(run.Deployment) is { } advice)
            yield return advice;
    }
}
