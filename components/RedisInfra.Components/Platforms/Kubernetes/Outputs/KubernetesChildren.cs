using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The resources and labels from which the <see cref="KubernetesOutputs"/> are taken.</summary>
/// <param name="Services">By their names without the deployment's prefix.</param>
internal sealed record KubernetesChildren(ImmutableDictionary<string, Service> Services, ImmutableSortedDictionary<string, string> PodLabels) : PlatformOutputs
{
    public override Output<string> Namespace => Services[KubernetesServices.Nodes].Metadata.Apply(metadata => metadata!.Namespace!);
}
