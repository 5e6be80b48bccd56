using System.Collections.Immutable;
using System.Text;
using Pulumi;
using Pulumi.Testing;
using static RedisInfra.Components.Tests.Azure.AzureMocks;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>An AKS cluster and the graph that it registered.</summary>
internal sealed record AksDeployed(AksCluster Cluster, AzureMocks Mocks, RecordedOptions Options)
{
    public static AksSettings Settings { get; } = new() { Location = "westeurope" };

    public static async Task<AksDeployed> Of(
        AksSettings settings, AzureMocks? mocks = null, string kubeconfig = "kind: Config", string stack = "stack", bool? production = null)
    {
        AksCluster? cluster = null;
        mocks ??= new(preview: false);
        mocks.Existing["listManagedClusterUserCredentials"] = Map(
            ("kubeconfigs", ImmutableArray.Create<object>(Map(("name", "clusterUser"), ("value", Convert.ToBase64String(Encoding.UTF8.GetBytes(kubeconfig)))))));
        var options = new RecordedOptions();
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = false, StackName = stack }, () =>
        {
            cluster = new AksCluster("aks", new AksClusterArgs { Settings = settings, Production = production }, options.ForComponent());
        });
        return new(cluster!, mocks, options);
    }

    public ImmutableDictionary<string, object> Inputs(string name) => Mocks.Resources.Single(r => r.Name == name).Inputs;
}
