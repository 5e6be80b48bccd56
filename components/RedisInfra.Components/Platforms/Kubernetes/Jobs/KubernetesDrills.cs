using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Selects the drills that run on Kubernetes, and reports those that cannot run.</summary>
internal static class KubernetesDrills
{
    /// <summary>
    /// Adds the commands with which the verification pod injects faults into a node. Without rights on the pods, it can only run the switchover of the
    /// mounted node script.
    /// </summary>
    /// <remarks>A verifier with a token sets the pod commands itself. They stay here, because a change of this text would replace the Job.</remarks>
    public static RunningNode WithFaultInjection(RunningNode node, bool hasPodRights) => hasPodRights
        ? node with { Control = PodControls.Of(node) with { Freeze = null, Thaw = null } }
        : node with { HandOver = node.Kind == NodeKind.Sentinel ? null : $"sh {Pods.ScriptsPath}/{NodeScripts.Entry} handover {node.Address}" };

    public static IEnumerable<SettingAdvice> Advise(KubernetesPlatform platform, VerificationSettings verification)
    {
        var drills = verification.Drills.Distinct().ToList();
        foreach (var advice in platform.VerificationImage is null ? AdviseWithoutJob(platform) : AdviseWithJob(platform, drills))
            yield return advice;
        if (JoinNames(drills.Where(drill => drill != DrillKind.Restore && !PodDrills.CanRun(drill))) is { Length: > 0 } impossible)
        {
            yield return new SettingAdvice("platform.kind",
                $"{impossible} cannot run on Kubernetes: a drill cannot partition a pod or erase its volume",
                IsWarning: false);
        }
    }

    private static IEnumerable<SettingAdvice> AdviseWithoutJob(KubernetesPlatform platform)
    {
        if (platform.DrillPods)
        {
            yield return new SettingAdvice("platform.drillPods",
                "has no effect without `platform.verificationImage`, because the drills then use your kubeconfig's rights; remove this setting",
                IsWarning: true);
        }
    }

    private static IEnumerable<SettingAdvice> AdviseWithJob(KubernetesPlatform platform, List<DrillKind> drills)
    {
        if (!platform.DrillPods && JoinNames(drills.Where(PodDrills.SendsSignals)) is { Length: > 0 } refused)
        {
            yield return new SettingAdvice("platform.drillPods",
                $"{refused} cannot run without permission to delete pods and run commands in them; set this to true, or remove {refused} from the drills",
                IsWarning: true);
        }

        if (platform.DrillPods && !drills.Exists(PodDrills.CanRun))
        {
            yield return new SettingAdvice("platform.drillPods",
                "grants permission to delete pods, but no drill uses it; set this to false, or add a drill such as `crash` to `redisinfra:verification.drills`",
                IsWarning: true);
        }
    }

    private static string JoinNames(IEnumerable<DrillKind> drills) => string.Join(" and ", drills.Select(d => $"`{WireName.Of(d)}`"));
}
