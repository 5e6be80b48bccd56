namespace RedisInfra.Engine.Manifests;

/// <summary>Orders Kubernetes kinds with dependencies first, so that one <c>kubectl apply -f DIR</c> is enough.</summary>
internal static class ManifestOrder
{
    private static readonly string[] s_kinds =
    [
        "Namespace", "PriorityClass", "ServiceAccount", "ConfigMap", "Secret", "NetworkPolicy", "PodDisruptionBudget",
        "Service", "StatefulSet", "Deployment", "PodMonitor", "ServiceMonitor", "PrometheusRule", "Job",
    ];

    /// <summary>Returns the kind's position. Unknown kinds come before the workloads. The positions are in released file names.</summary>
    public static int Of(string kind)
    {
        var position = Array.IndexOf(s_kinds, kind == "DaemonSet" ? "Deployment" : kind);
        return position >= 0 ? position : Array.IndexOf(s_kinds, "Service");
    }
}
