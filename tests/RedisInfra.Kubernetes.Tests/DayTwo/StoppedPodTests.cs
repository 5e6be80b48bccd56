namespace RedisInfra.Kubernetes.Tests;

/// <summary>The day-two commands on a pod that waits on damaged files, crash-loops or cannot be scheduled.</summary>
public sealed class StoppedPodTests
{
    private const string Pod = "data-node-0";

    // Appends 200 invalid bytes. The server would treat only a few as a truncated last write, and start.
    private const string Damage = """for file in /data/appendonlydir/*.incr.aof; do printf '%0200d' 0 >>"$file"; done""";

    private static readonly string s_stack = Stacks.Of(Stacks.Standalone, $"{Stacks.Small}, persistence: {{ fsync: always }}");

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Repair_starts_a_pod_that_waits_on_damaged_files()
    {
        await using var data = await TestDeployment.UpAsync(s_stack);
        await using var clone = await FreshClone.CreateAsync(data.Namespace, s_stack);
        await data.Namespace.WithDiagnosticsAsync(async () =>
        {
            await DamageAsync(data);
            await data.Namespace.UntilAsync(() => data.Namespace.LogAsync(Pod), log => log.Contains("accept-loss", StringComparison.Ordinal));

            await clone.AssertExitsAsync("connect", ["status", "--json"], 1, "accept-loss");
            Assert.Contains("[aof-damaged]", (await data.Namespace.ExecAsync(Pod, "sh", "/opt/redis-node/node.sh", "ready")).Output, StringComparison.Ordinal);
            await clone.AssertExitsAsync("replace", ["repair", "--replace-volume", "--node", Pod], 1, "[only-copy]");
            await clone.AssertExitsAsync("repair", ["repair"], 1, $"{Pod}: ", "--accept-loss");
            await clone.RunAsync("repair", "repair", "--accept-loss");
            await data.Namespace.UntilAsync(() => data.Namespace.RedisCliAsync(Pod, "GET", "kept"), value => value == "yes");
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Repair_reaches_the_files_of_a_crash_looping_pod_and_a_pending_pod_is_explained()
    {
        await using var data = await TestDeployment.UpAsync(s_stack);
        await using var clone = await FreshClone.CreateAsync(data.Namespace, s_stack);
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            Task<string> FieldAsync(string path) => ns.KubectlAsync("get", "pod", Pod, "--ignore-not-found", "--output", $"jsonpath={{{path}}}");
            Task ApplyAsync() => ns.Cluster.KubectlAsync("apply", "--filename", Path.Combine(data.Project.Root, "manifests"));
            await ns.KubectlAsync("patch", "configmap", "data-scripts", "--type", "merge", "--patch", """{ "data": { "pod.sh": "echo cannot start; exit 7" } }""");
            await ns.UntilAsync(
                async () => (await ns.ExecAsync(Pod, "cat", "/opt/redis-node/pod.sh")).Output,
                text => text.StartsWith("echo", StringComparison.Ordinal));
            await DamageAsync(data);
            await ns.UntilAsync(() => FieldAsync(".status.containerStatuses[0].state.waiting.reason"), reason => reason == "CrashLoopBackOff");

            await clone.AssertExitsAsync("connect", ["status"], 1, "[container-stopped]", "code 7");
            Assert.Matches("(?s)cannot start.*code 7", await clone.RunAsync("connect", "logs"));
            await clone.AssertExitsAsync("restart", ["restart"], 1, "[deployment-unhealthy]");
            await clone.AssertExitsAsync("repair", ["repair"], 1, $"{Pod}: ", "--accept-loss");
            var uid = await FieldAsync(".metadata.uid");
            var repair = clone.RunAsync("repair", "repair", "--accept-loss");
            await ns.UntilAsync(() => FieldAsync(".metadata.uid"), now => now != uid || repair.IsCompleted);
            await ApplyAsync();
            await repair;
            await ns.UntilAsync(() => ns.RedisCliAsync(Pod, "GET", "kept"), value => value == "yes");

            await ns.KubectlAsync("patch", "statefulset", "data-node", "--patch", """{ "spec": { "template": { "spec": { "nodeSelector": { "pool": "none" } } } } }""");
            await ns.UntilAsync(() => FieldAsync(".status.conditions[0].reason"), reason => reason == "Unschedulable");
            foreach (var command in new[] { "status", "repair", "logs" })
                await clone.AssertExitsAsync("repair", [command], 1, "[pod-pending]");
            await clone.AssertExitsAsync("drift", ["drift"], 3, "nodeSelector");
        });
    }

    private static async Task DamageAsync(TestDeployment data)
    {
        Assert.Equal("OK", await data.Namespace.RedisCliAsync(Pod, "SET", "kept", "yes"));
        Assert.Equal(0, (await data.Namespace.ExecAsync(Pod, "sh", "-c", Damage)).ExitCode);
        await data.Namespace.RedisCliAsync(Pod, "SHUTDOWN", "NOSAVE");
    }
}
