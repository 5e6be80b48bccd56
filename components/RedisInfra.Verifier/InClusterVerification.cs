using System.Collections.Immutable;
using RedisInfra.Operations;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Verifier;

/// <summary>Runs a deployment's checks and drills, and prints one line for each result.</summary>
internal static class InClusterVerification
{
    /// <summary>
    /// How long failed checks are retried, in addition to the rollout time. Applying rendered manifests starts this program without waiting for
    /// the deployment to bootstrap.
    /// </summary>
    private static readonly TimeSpan s_bootstrapTimeout = TimeSpan.FromMinutes(5);

    public static async Task<int> RunAsync(RunningDeployment deployment, ImmutableArray<DrillKind> drills, CancellationToken stop)
    {
        // Without a service account token, the only fault is the switchover of the mounted node script.
        Environment.SetEnvironmentVariable("PATH", $"{Environment.GetEnvironmentVariable("PATH")}:{KubernetesLayout.ClientPath}");
        // Only that script gets this variable. This process still finds a probe by its short name, because .NET keeps its changes from glibc.
        Environment.SetEnvironmentVariable(ClusterNames.SearchVariable, ClusterNames.NoSearch);
        PodControls? commands = null;
        PodLocator? locator = null;
        if (KubernetesCluster.FromServiceAccount() is { } cluster)
        {
            var access = KubernetesAccess.Of(cluster, deployment);
            commands = new(access.Pods, TimeProvider.System);
            locator = drills.Contains(DrillKind.Zone) ? new(access) : null; // only that drill gives the Job the rights
            deployment = deployment with { Nodes = [.. deployment.Nodes.Select(node => node with { Control = PodControls.Of(node), HandOver = null })] };
        }

        var verifier = new Verification.Verifier(TimeProvider.System) { Commands = commands, Locator = locator };
        await using var progress = PodProgress.Start("waiting for the checks to pass");
        DataProgress.ReportTo(progress.Report);
        if (deployment.Stack is { } stack)
            Console.WriteLine($"verifying {deployment.Name} of stack {stack}");
        var failed = false;
        foreach (var check in await CheckAsync(verifier, deployment, stop))
            failed |= Report(deployment, check);
        var census = await verifier.CountAsync(deployment, settles: false, stop);
        if (census is not null && new KeyLoss(deployment, census).Judge(before: null, recorded: null).Warning is { } warning)
            Console.WriteLine($"{deployment.Name}: {KeyLoss.Name}: warning: {warning}");
        foreach (var kind in failed ? [] : drills)
        {
            progress.Report($"running the {WireName.Of(kind)} drill");
            var drill = await verifier.DrillAsync(deployment, kind, stop);
            failed |= Report(deployment, drill.Name, drill.Status, DetailOf(drill));
            foreach (var line in ApplicationText.LinesOf(drill))
                Console.WriteLine($"{deployment.Name}: {line}");
        }

        if (!failed && !drills.IsEmpty)
            failed = Report(deployment, await verifier.CheckOutputsAsync(deployment, stop));
        return failed ? 1 : 0;
    }

    private static string DetailOf(DrillResult drill)
    {
        var detail = string.Join("; warning: ", [drill.Detail, .. drill.Warnings ?? []]);
        if (drill.WriteGapMs is not { } gap)
            return detail;
        var limit = DrillNumber.WriteGap.LimitIn(drill);
        var probe = drill.ProbeGapMs is { } probeGap ? $"; probe gap {probeGap:0} ms" : "";
        return $"{detail}{probe}; write gap {gap:0} ms (limit {limit:0} ms), {drill.TotalLost} of {drill.TotalAcknowledged} acknowledged writes lost";
    }

    private static Task<ImmutableArray<CheckResult>> CheckAsync(Verification.Verifier verifier, RunningDeployment deployment, CancellationToken stop) =>
        Polling.UntilAsync(
            () => verifier.CheckAsync(deployment, stop),
            checks => checks.All(c => c.Status != VerificationStatus.Failed),
            s_bootstrapTimeout + deployment.Shape.Rollout, TimeSpan.FromSeconds(1), TimeProvider.System, stop);

    private static bool Report(RunningDeployment deployment, CheckResult check)
    {
        var detail = check.Warning is null ? check.Detail : $"{check.Detail}; warning: {check.Warning}";
        return Report(deployment, check.Name, check.Status, detail);
    }

    /// <summary>Prints a result, and returns whether it is a failure.</summary>
    private static bool Report(RunningDeployment deployment, string what, VerificationStatus status, string detail)
    {
        Console.WriteLine($"{deployment.Name}: {what}: {WireName.Of(status)}: {detail}");
        return status == VerificationStatus.Failed;
    }
}
