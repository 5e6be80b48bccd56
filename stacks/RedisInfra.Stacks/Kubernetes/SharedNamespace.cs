using System.Collections.Immutable;
using k8s;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Components;
using RedisInfra.Components.Kubernetes;
using RedisInfra.Operations;

namespace RedisInfra.Stacks;

/// <summary>A namespace that a stack creates if it is missing, and never deletes.</summary>
internal static class SharedNamespace
{
    /// <param name="provider">A provider that adopts existing objects.</param>
    /// <param name="kubeconfig">Null for this machine's kubeconfig.</param>
    public static Namespace Register(ProgramEngine engine, string name, ProviderResource provider, Output<string>? kubeconfig, string? context)
    {
        var labels = engine.IsLive
            ? Output.Unsecret((kubeconfig ?? Output.Create("")).Apply(text => LabelsAsync(KubernetesCluster.FromProvider(text, context), name)))
            : Output.Create(KeptNamespace.Labels);

        return KeptNamespace.Register(name, name, labels, new() { Provider = provider });
    }

    /// <summary>Returns the namespace's labels. One that RedisInfra did not create gets none, because a Pod Security Standard could block its pods.</summary>
    private static async Task<ImmutableDictionary<string, string>> LabelsAsync(KubernetesCluster cluster, string name)
    {
        try
        {
            var existing = await cluster.FindAsync(
                new("get", "namespaces", Namespace: null),
                (api, cancellation) => api.CoreV1.ReadNamespaceAsync(name, cancellationToken: cancellation));
            if (existing is null)
            {
                return KeptNamespace.Labels;
            }

            var isManagedByRedisInfra = existing.Metadata.Labels?.Contains(new(KubernetesLabels.ManagedBy, KubernetesLabels.ManagedByValue)) is true;
            return isManagedByRedisInfra ? KeptNamespace.Labels : KeptNamespace.Labels.Clear();
        }
        catch (CommandException)
        {
            // Ignore the error. The provider needs the same permission on the same cluster, and reports the failure itself.
            return KeptNamespace.Labels;
        }
    }
}
