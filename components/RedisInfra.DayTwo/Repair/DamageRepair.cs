using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Finds the damage in one deployment that an update cannot repair without losing data, and accepts that loss on request.</summary>
/// <param name="status">Queries the nodes.</param>
internal sealed class DamageRepair(RunningDeployment deployment, Func<RunningDeployment, Task<DeploymentStatus>> status, TimeProvider time)
{
    // The codes of the problems that an interrupted slot migration can cause. `slot-open` alone is not enough, because a failover may have cleared the slot's
    // migrating or importing state.
    private static readonly string[] s_slotCodes = ["slot-open", "cluster-down", "slots-uncovered", "primary-count", "node-count"];

    // The commands read all data files, possibly in a temporary container whose progress cannot be seen.
    private readonly TimeSpan _timeout = TimeSpan.FromMinutes(10) + deployment.Shape.Rollout;
    private readonly NodeMaintenance _maintenance = NodeMaintenance.Of(deployment, time);

    /// <summary>Inspects the given nodes. Changes nothing.</summary>
    public async Task<DamageReport> InspectAsync(IEnumerable<RunningNode> nodes, CancellationToken stop)
    {
        var current = await status(deployment);
        // An inspection reads all data files. A node that answers has loaded them, so it is skipped.
        var silent = current.Nodes.Where(n => n.Role is null).Select(n => n.Name).ToHashSet(StringComparer.Ordinal);
        var damaged = ImmutableArray.CreateBuilder<(RunningNode, string)>();
        var others = ImmutableArray.CreateBuilder<string>();
        foreach (var node in nodes.Where(n => n is { Kind: NodeKind.Data, Control.Damage: not null } && silent.Contains(n.Name)))
        {
            var (damage, problem) = await _maintenance.InspectDamageAsync(node, _timeout, stop);
            if (!string.IsNullOrWhiteSpace(damage))
                damaged.Add((node, damage.Trim()));
            else if (problem is not null)
                others.Add($"{node.Name}: {problem}");
        }

        if (damaged.Count == 0)
            others.AddRange(current.CodedProblems.Where(OffersFailover).Select(problem => $"{deployment.Name}: {problem}"));

        var hasOtherCause = damaged.Count + others.Count > 0;
        ImmutableArray<string> slotProblems = hasOtherCause ? [] : [.. current.CodedProblems.Where(IsAboutSlots).Select(problem => problem.Message)];
        return new(damaged.ToImmutable(), slotProblems) { OtherProblems = others.ToImmutable() };
    }

    /// <summary>Starts the damaged nodes with the data that is still readable, and records the remaining keys so that the next update expects no more.</summary>
    /// <param name="recorded">The key counts from before the damage, if any are known.</param>
    /// <returns>The new key counts, or null if the nodes cannot be counted.</returns>
    /// <exception cref="CommandException">A node did not accept the loss.</exception>
    public async Task<KeyCensus?> AcceptLossAsync(DamageReport report, KeyCensus? recorded, CancellationToken stop)
    {
        KeyCensus? counted;
        try
        {
            foreach (var (node, _) in report.Nodes)
            {
                if (await _maintenance.AcceptLossAsync(node, _timeout, stop) is { } failure)
                    throw CommandException.Failed("repair-failed", $"{node.Name}: {failure}");
            }

            counted = await new Verifier(time).CountAsync(deployment, settles: true, stop);
        }
        catch (OperationCanceledException e) when (stop.IsCancellationRequested)
        {
            throw new InterruptedException(
                $"{deployment.Name}: damaged nodes may still be down, and the remaining keys are not recorded. Run the same command again, and then the update, which may report the lost keys", e);
        }

        if (counted is null)
            return null;
        var remaining = KeyCounts.Merge(recorded, counted);
        if (PlatformAccess.Of(deployment) is { } access)
            await access.UpdateRecordAsync(record => record is null ? null : record with { Keys = remaining });
        return remaining;
    }

    // Without its primary, a shard's slots are uncovered although no move was interrupted.
    private bool OffersFailover(StatusProblem problem) =>
        deployment.Shape is { Failover: FailoverMode.Cluster, ReplicasPerPrimary: > 0 }
        && problem.Code is "no-primary";

    private static bool IsAboutSlots(StatusProblem problem) => s_slotCodes.Contains(problem.Code, StringComparer.Ordinal);
}
