namespace RedisInfra.Kubernetes.Tests;

/// <summary>Injects faults into single pods. They do not affect the Kubernetes nodes, which other tests share.</summary>
internal static class PodFaults
{
    /// <summary>Sends a signal, such as <c>STOP</c>, to every process of these pods.</summary>
    public static async Task SignalAsync(this TestNamespace ns, string signal, params string[] pods) =>
        await ns.Cluster.ScriptAsync(["signal", signal, .. await ns.UidsAsync(pods)]);

    /// <summary>Kills a pod's containers, and waits until the kubelet has started them again in the same pod.</summary>
    public static async Task CrashAsync(this TestNamespace ns, string pod)
    {
        var restarts = (await ns.GetAsync("pods", pod))!.Restarts();
        await ns.SignalAsync("KILL", pod);
        await ns.UntilAsync($"a restart of {pod}", async () => (await ns.GetAsync("pods", pod))!.Restarts() > restarts);
    }

    /// <summary>Ends pods at once and without a shutdown, as the loss of their machine would. Their StatefulSets replace them.</summary>
    public static async Task LoseAsync(this TestNamespace ns, params string[] pods)
    {
        var uids = await ns.UidsAsync(pods);
        // Send SIGSTOP first, because the kubelet would restart a killed container and shut down a deleted one.
        await ns.Cluster.ScriptAsync(["signal", "STOP", .. uids]);
        await ns.KubectlAsync(["delete", "pods", "--force", "--grace-period=0", "--wait=false", .. pods]);
        await ns.Cluster.ScriptAsync(["signal", "KILL", .. uids]);
    }

    /// <summary>Deletes a pod, and attaches its disk to another Kubernetes node, where the next pod of that name then starts.</summary>
    public static async Task MoveAsync(this TestNamespace ns, string pod)
    {
        async Task<string?> NodeAsync() => (string?)(await ns.GetAsync("pods", pod))?["spec"]!["nodeName"];

        var claim = $"data-{pod}";
        var volume = (string)(await ns.GetAsync("persistentvolumeclaims", claim))!["spec"]!["volumeName"]!;
        var target = TestCluster.Nodes.Except([await NodeAsync()]).Last();
        var path = await ns.Cluster.KubectlAsync(
            "patch", "pv", volume, "--patch", "spec: { persistentVolumeReclaimPolicy: Retain }", "--output", "jsonpath={.spec.local.path}");
        await ns.ApplyAsync($$"""
            apiVersion: v1
            kind: PersistentVolume
            metadata: { name: {{volume}}-moved }
            spec:
              claimRef: { namespace: {{ns.Name}}, name: {{claim}} }
              capacity: { storage: 1Gi }
              storageClassName: standard
              accessModes: [ReadWriteOnce]
              local: { path: {{path}} }
              nodeAffinity:
                required:
                  nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [{{target}}] }] }]
            """);
        await ns.KubectlAsync("delete", $"persistentvolumeclaims/{claim}", $"pods/{pod}");
        await ns.UntilAsync($"{pod} on {target}", async () => await NodeAsync() == target);
    }

    /// <summary>Keeps the next pod of that name from starting. It has no address, so its name does not resolve.</summary>
    public static Task HoldBackAsync(this TestNamespace ns, string pod) => ns.SetNextAddressAsync(pod, "none");

    /// <summary>Lets a pod start that <see cref="HoldBackAsync"/> has blocked.</summary>
    public static Task ReleaseAsync(this TestNamespace ns, string pod) => ns.SetNextAddressAsync(pod, "any");

    /// <param name="address">A free address of the pod's node.</param>
    public static Task SetNextAddressAsync(this TestNamespace ns, string pod, string address) =>
        ns.Cluster.ScriptAsync("address", ns.Name, pod, address);

    public static Task<string[]> UidsAsync(this TestNamespace ns, IEnumerable<string> pods) =>
        Task.WhenAll(pods.Select(async pod => (await ns.GetAsync("pods", pod))!.Uid()));
}
