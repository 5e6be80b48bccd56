using RedisInfra.Operations;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.GuardRig;

namespace RedisInfra.Components.Tests;

/// <summary>The preflight of an existing deployment whose kubeconfig names no cluster.</summary>
public sealed class UnreadableClusterTests
{
    [Theory]
    [InlineData(false, "unprotect", true)]
    [InlineData(false, "unguarded", false)]
    [InlineData(true, "unprotect", false)]
    public async Task Only_a_preview_or_a_confirmed_update_goes_ahead(bool isPreview, string consent, bool isRefused)
    {
        var planned = Plan(new SentinelTopology());
        var (owner, spec) = (new RecordOwner(RecordOwner.Pulumi, "shop", "prod"), planned.ToSpec());
        var access = new KubernetesAccess(KubernetesCluster.FromText("{ apiVersion: v1, kind: Config }", "prod"), "redis", planned.Name);
        var request = new PreflightRequest(owner, [planned])
        {
            IsPreview = isPreview,
            Confirmed = new Dictionary<string, string>(StringComparer.Ordinal) { [planned.Name] = consent },
        };
        var update = new DeploymentUpdate(request, spec, access, new(new() { Id = "1", Owner = owner, Applied = spec }, access));

        var result = await new KubernetesPreflight(request, update, planned.Needs()).RunAsync(access, counted: null);

        Assert.Equal(isRefused ? ["guards-not-run"] : [], result.Errors.Select(error => error.Code));
        Assert.Equal(isRefused ? [] : ["guards-not-run"], result.Advice.Codes());
    }
}
