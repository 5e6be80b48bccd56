using System.Text.RegularExpressions;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>Pods with other user and group ids than the image's.</summary>
public sealed class PodIdentityTests
{
    private const string Pod = "data-node-0";
    private const string Settings = $"{Stacks.Small}, {Stacks.Tls}, monitoring: {{ enabled: true }}";

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_data_survives_a_change_of_user_and_ids_that_the_cluster_assigns()
    {
        await using var data = await TestDeployment.UpAsync(Stacks.Of(Stacks.Standalone, Settings));
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            var client = await data.StartClientAsync();
            await client.WriteAsync(20);

            // The volume's group stays, so its root directory gives Kubernetes no reason to adjust the files.
            await data.DeployAsync(Stacks.Of(Stacks.Standalone, Settings, "securityContext: { runAsUser: 1001, fsGroup: 999 }"));
            Assert.Equal("1001 1001 999", await IdsAsync(ns));
            await client.WriteAsync(20);

            await data.ApplyAsync(Stacks.Of(Stacks.Standalone, Settings));
            await ns.UntilAsync(() => ns.LogAsync(Pod), log => log.Contains("[data-permissions]", StringComparison.Ordinal));

            await ApplyAsOpenShiftAsync(data, Stacks.Of(Stacks.Standalone, Settings, $"securityContext: {{ omitIds: true }}, {Stacks.VerifierImage}"));
            // A StatefulSet does not replace a pod that is not ready.
            await ns.KubectlAsync("delete", "pod", Pod, "--wait=false");
            await ns.KubectlAsync("wait", "jobs", "--all", "--for", "condition=complete", "--timeout", "600s");
            Assert.Equal("1000680000 0 1000680000", await IdsAsync(ns));
            await client.WriteAsync(20);
            await client.AssertNoWriteLostAsync();
        });
    }

    private static async Task<string> IdsAsync(TestNamespace ns) => (await ns.ExecAsync(Pod, "sh", "-c", "echo $(id -u) $(id -G)")).Output.Trim();

    /// <summary>Imitates OpenShift's admission, which adds a user id and an fsGroup from the namespace's range to each pod.</summary>
    private static async Task ApplyAsOpenShiftAsync(TestDeployment data, string stack)
    {
        ChildProcess.AssertSucceeded(await data.RenderAsync(stack, "--with-secrets"), ["render"]);
        var files = Directory.GetFiles(Path.Combine(data.Project.Root, "manifests"), "*.yaml").Order(StringComparer.Ordinal);
        var manifests = string.Join("---\n", files.Select(File.ReadAllText));
        Assert.DoesNotMatch("(?m)^ +(runAsUser|runAsGroup|fsGroup):", manifests);
        await data.Namespace.KubectlAsync("delete", "jobs", "--all");
        var admitted = Regex.Replace(
            manifests,
            "^(?<indent> +)runAsNonRoot: true$",
            "$0\n${indent}runAsUser: 1000680000\n${indent}fsGroup: 1000680000",
            RegexOptions.Multiline | RegexOptions.ExplicitCapture,
            TimeSpan.FromSeconds(10));
        await data.Namespace.ApplyAsync(admitted);
    }
}
