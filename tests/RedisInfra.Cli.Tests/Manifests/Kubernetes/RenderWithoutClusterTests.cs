using RedisInfra.Cli.Tests.Commands;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>A rendering that cannot read its cluster gives the true cause.</summary>
public sealed class RenderWithoutClusterTests
{
    [Theory]
    [InlineData("{ context: shop }", true, "the kubeconfig has no context `shop`")]
    [InlineData("{ context: shop }", false, "no kubeconfig was found")]
    [InlineData("{ aks: { name: shop, location: swedencentral, azureRbac: true } }", false, "the AKS cluster shop")]
    [InlineData("{ stack: acme/clusters/dev }", true, "the stack acme/clusters/dev")]
    [InlineData("{}", true, "no cluster is named")]
    public async Task It_warns_once_earlier_manifests_show_a_deployment(string cluster, bool hasKubeconfig, string cause)
    {
        using var rig = new ProjectRig();
        rig["Pulumi.yaml"] = "name: redisinfra\n";
        rig["kubeconfig"] = "{ apiVersion: v1, kind: Config, contexts: [{ name: one, context: {} }, { name: two, context: {} }] }";
        rig["Pulumi.dev.yaml"] = $$"""
            config:
              redisinfra:cluster: {{cluster}}
              redisinfra:deployments: { cache: { topology: { kind: standalone }, platform: { kind: kubernetes } } }
            """;
        string[] kubeconfig = hasKubeconfig ? ["--kubeconfig", rig.PathOf("kubeconfig")] : [];
        string[] render = ["render", "--stack", "dev", "--out", "out", .. kubeconfig];

        Assert.Equal((0, ""), (await rig.RunAsync(render), rig.Error));
        MessageAssert.Contains(cause, rig.Out);

        Assert.Equal(0, await rig.RunAsync(render));
        MessageAssert.Contains($"warning: ... {cause} ... [guards-not-run]", rig.Error);
    }
}
