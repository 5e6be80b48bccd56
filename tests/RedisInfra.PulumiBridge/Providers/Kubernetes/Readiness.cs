using System.Text.Json.Nodes;

namespace RedisInfra.PulumiBridge.Providers.Kubernetes;

/// <summary>The provider's rules for when an object is ready. Kinds without a rule are ready as soon as they exist.</summary>
internal static class Readiness
{
    public static async Task<ReadinessResult> CheckAsync(KubernetesApi api, JsonObject live) => live.Kind() switch
    {
        "StatefulSet" when !IsStatefulSetReady(live) => ReadinessResult.NotReady(
            $"{Status(live, "readyReplicas")} of {Replicas(live)} pods are ready, and {Status(live, "updatedReplicas")} are updated"),
        "Deployment" when !IsDeploymentReady(live) => ReadinessResult.NotReady(
            $"{Status(live, "availableReplicas")} of {Replicas(live)} pods are available"),
        "DaemonSet" when !IsDaemonSetReady(live) => ReadinessResult.NotReady(
            $"{Status(live, "numberAvailable")} of {Status(live, "desiredNumberScheduled")} pods are available"),
        "Job" => CheckJob(live),
        "Service" => await CheckServiceAsync(api, live),
        "PersistentVolumeClaim" when !await IsClaimReadyAsync(api, live) => ReadinessResult.NotReady("the claim is not bound"),
        _ => ReadinessResult.Ready,
    };

    /// <summary>Whether the object will never become ready.</summary>
    public static bool HasFailed(JsonObject live) => live.Kind() is "Job" && Condition(live, "Failed") is not null;

    private static ReadinessResult CheckJob(JsonObject live)
    {
        if (Condition(live, "Complete") is not null)
            return ReadinessResult.Ready;
        if (Condition(live, "Failed") is { } failed)
            return ReadinessResult.NotReady($"{failed.TextAt("reason")}: {failed.TextAt("message")}");
        return ReadinessResult.NotReady("the Job has not completed");
    }

    private static bool IsStatefulSetReady(JsonObject live)
    {
        var allReady = IsObserved(live) && Status(live, "replicas") == Replicas(live) && Status(live, "readyReplicas") == Replicas(live);

        // With OnDelete, an update restarts no pod, so the provider does not wait for the new revision.
        if (Generation(live) > 1 && live.TextAt("spec", "updateStrategy", "type") is "OnDelete")
            return allReady;
        var isUpdated = live.TextAt("status", "currentRevision") == live.TextAt("status", "updateRevision");
        return allReady && Status(live, "currentReplicas") == Replicas(live) && isUpdated;
    }

    private static bool IsDeploymentReady(JsonObject live) =>
        IsObserved(live) && ((string[])["replicas", "updatedReplicas", "availableReplicas"]).All(count => Status(live, count) == Replicas(live));

    private static bool IsDaemonSetReady(JsonObject live)
    {
        string[] counts = ["currentNumberScheduled", "updatedNumberScheduled", "numberAvailable", "numberReady"];
        return IsObserved(live) && counts.All(count => Status(live, count) >= Status(live, "desiredNumberScheduled"));
    }

    private static async Task<ReadinessResult> CheckServiceAsync(KubernetesApi api, JsonObject live)
    {
        if (live.TextAt("spec", "type") is "LoadBalancer" && !live.At("status", "loadBalancer").Items("ingress").Any())
            return ReadinessResult.NotReady("the load balancer has no address");
        if (live.TextAt("spec", "clusterIP") is "None" || live.At("spec", "selector") is null)
            return ReadinessResult.Ready;

        var subsets = (await api.FindAsync(Manifest.Reference("v1", "Endpoints", live.Id()))).Items("subsets").ToList();
        var allPodsReady = subsets.Count > 0 && !subsets.Exists(subset => subset.Items("notReadyAddresses").Any());
        return allPodsReady ? ReadinessResult.Ready : ReadinessResult.NotReady("the Service's pods are not ready");
    }

    private static async Task<bool> IsClaimReadyAsync(KubernetesApi api, JsonObject live)
    {
        if (live.TextAt("status", "phase") is "Bound")
            return true;
        if (live.TextAt("spec", "storageClassName") is not { Length: > 0 } name)
            return false;
        var storageClass = await api.FindAsync(Manifest.Reference("storage.k8s.io/v1", "StorageClass", name));
        return storageClass.TextAt("volumeBindingMode") is "WaitForFirstConsumer";
    }

    private static bool IsObserved(JsonObject live) => Status(live, "observedGeneration") >= Generation(live);

    private static long Generation(JsonObject live) => (long?)live.At("metadata", "generation") ?? 0;

    private static long Replicas(JsonObject live) => (long?)live.At("spec", "replicas") ?? 1;

    private static long Status(JsonObject live, string name) => (long?)live.At("status", name) ?? 0;

    private static JsonNode? Condition(JsonObject live, string type) =>
        live["status"].Items("conditions").FirstOrDefault(condition => condition.TextAt("type") == type && condition.TextAt("status") is "True");
}
