namespace RedisInfra.Kubernetes.Tests;

/// <summary>Evicts pods as <c>kubectl drain</c> does, within their disruption budgets.</summary>
internal static class Evictions
{
    public static Task<ProcessResult> TryEvictAsync(this TestNamespace ns, string pod, bool isDryRun = false) => ns.Cluster.TryKubectlAsync(
        ["create", "--raw", $"/{ClusterApi.PathOf("pods", ns.Name)}/{pod}/eviction{(isDryRun ? "?dryRun=All" : "")}", "--filename", "-"],
        $$"""{ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": "{{pod}}" } }""");

    /// <summary>Waits until every budget allows an eviction, and returns the number of pods that each budget covers.</summary>
    public static async Task<int[]> UntilBudgetsAllowEvictionsAsync(this TestNamespace ns)
    {
        int[] covered = [];
        await ns.UntilAsync("the disruption budgets", async () =>
        {
            var budgets = await ns.ListAsync("poddisruptionbudgets");
            covered = [.. budgets.Select(budget => (int?)budget["status"]?["expectedPods"] ?? 0)];
            return budgets.All(budget =>
                (int?)budget["status"]?["observedGeneration"] == (int)budget["metadata"]!["generation"]! && (int?)budget["status"]?["disruptionsAllowed"] == 1);
        });
        return covered;
    }
}
