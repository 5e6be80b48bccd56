using System.Text.Json.Serialization;

namespace RedisInfra.Components;

/// <summary>The kind of the objects that a <see cref="KubernetesPatch"/> changes.</summary>
public enum PatchKind
{
    /// <summary>The pod templates of the StatefulSets, the Deployments, the DaemonSet, the Jobs and the CronJob.</summary>
    [JsonStringEnumMemberName("Pod")]
    Pod,

    /// <summary>Accepts <c>minReadySeconds</c>, and for a new deployment <c>revisionHistoryLimit</c>.</summary>
    [JsonStringEnumMemberName("StatefulSet")]
    StatefulSet,

    /// <summary>The proxies. Accepts <c>minReadySeconds</c> and <c>revisionHistoryLimit</c>.</summary>
    [JsonStringEnumMemberName("Deployment")]
    Deployment,

    /// <summary>Accepts <c>activeDeadlineSeconds</c> and <c>backoffLimit</c>.</summary>
    [JsonStringEnumMemberName("Job")]
    Job,

    /// <summary>Accepts <c>suspend</c>, <c>timeZone</c>, <c>startingDeadlineSeconds</c> and the history limits.</summary>
    [JsonStringEnumMemberName("CronJob")]
    CronJob,

    /// <summary>Accepts <c>sessionAffinity</c>, <c>sessionAffinityConfig</c> and <c>trafficDistribution</c>.</summary>
    [JsonStringEnumMemberName("Service")]
    Service,

    /// <summary>Accepts <c>maxUnavailable</c> and <c>unhealthyPodEvictionPolicy</c>.</summary>
    [JsonStringEnumMemberName("PodDisruptionBudget")]
    PodDisruptionBudget,

    /// <summary>Accepts more <c>ingress</c> and <c>egress</c> rules. It has no role.</summary>
    [JsonStringEnumMemberName("NetworkPolicy")]
    NetworkPolicy,

    /// <summary>The gateway of <c>service.type: nodePort</c>. Accepts <c>minReadySeconds</c> and <c>revisionHistoryLimit</c>.</summary>
    [JsonStringEnumMemberName("DaemonSet")]
    DaemonSet,
}
