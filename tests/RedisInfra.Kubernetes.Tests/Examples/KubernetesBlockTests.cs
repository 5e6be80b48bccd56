using System.Text.RegularExpressions;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>Deploys the Kubernetes stacks of examples/kubernetes-block. The test cluster stands in for their clusters, and production gets less memory.</summary>
public sealed partial class KubernetesBlockTests
{
    private const string PremiumDisks = """
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: { name: managed-csi-premium }
        provisioner: redisinfra.test/local
        volumeBindingMode: WaitForFirstConsumer
        """;

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Every_stack_deploys_and_verifies()
    {
        // Other tests rely on the shared cluster having no Prometheus Operator.
        await using var cluster = await TestCluster.StartOwnAsync();
        var prerequisites = string.Join("\n---\n", PremiumDisks, DefinitionOf("ServiceMonitor"), DefinitionOf("PrometheusRule"));
        ChildProcess.AssertSucceeded(await cluster.TryKubectlAsync(["apply", "--filename", "-"], prerequisites), ["apply"]);
        await cluster.KubectlAsync("wait", "customresourcedefinitions", "--all", "--for", "condition=Established", "--timeout", "2m");

        await DeployAndVerifyAsync(cluster, "dev", "development", dataPods: 1);
        await DeployAndVerifyAsync(cluster, "staging", "staging", dataPods: 3);
        await DeployAndVerifyAsync(cluster, "prod", "production", dataPods: 6);
    }

    private static async Task DeployAndVerifyAsync(TestCluster cluster, string name, string environment, int dataPods)
    {
        var stack = ClusterSetting().Replace(Repository.Read($"examples/kubernetes-block/Pulumi.{name}.yaml"), $"  redisinfra:environment: {environment}\n")
            .Replace("namespace: cache", "namespace: $NAMESPACE", StringComparison.Ordinal)
            .Replace("limit: 4Gi", "limit: 128Mi", StringComparison.Ordinal);
        await using var data = await TestDeployment.CreateAsync(cluster);
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            await ns.KubectlAsync("create", "secret", "generic", "redis-password", "--from-literal", "redis-password=a-password-of-the-platform-team");
            await data.DeployAsync(stack);

            Assert.Equal(dataPods, (await ns.ListAsync("pods", Deployments.DataPods)).Count);
            ChildProcess.AssertSucceeded(await data.RunAsync("verify"), ["verify", name]);
            await data.AssertNoDiffAsync();
        });

        // Frees the machine for the next stack.
        await cluster.KubectlAsync("delete", "namespace", ns.Name, "--wait=false");
    }

    /// <summary>Returns a CustomResourceDefinition that accepts any content for one of the Prometheus Operator's kinds.</summary>
    private static string DefinitionOf(string kind) => $$"""
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: {{kind.ToLowerInvariant()}}s.monitoring.coreos.com }
        spec:
          group: monitoring.coreos.com
          scope: Namespaced
          names: { kind: {{kind}}, plural: {{kind.ToLowerInvariant()}}s }
          versions:
            - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
        """;

    [GeneratedRegex(@"  redisinfra:cluster:.*\n(    .*\n)*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ClusterSetting();
}
