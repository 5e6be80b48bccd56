using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Names, labels and annotations of a deployment's resources.</summary>
internal sealed class Metadata(KubernetesPlatform platform, RedisPlan plan, KubernetesNames names)
{
    private static readonly ImmutableSortedDictionary<string, string> s_none = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>The annotation with which Pulumi does not wait for an object to become ready.</summary>
    public static ImmutableSortedDictionary<string, string> NotAwaited { get; } = s_none.Add("pulumi.com/skipAwait", "true");

    /// <param name="name">Null lets the provider generate a name.</param>
    /// <param name="annotations">Added to those of the platform's settings.</param>
    public ObjectMetaArgs Of(string? name, string component, ImmutableSortedDictionary<string, string>? annotations = null)
    {
        var metadata = new ObjectMetaArgs { Namespace = names.Namespace, Labels = Map(Labels(component)) };
        var all = platform.Annotations.Entries.SetItems(annotations ?? s_none);
        if (name is not null)
            metadata.Name = name;

        // The API server drops an empty map, so the provider would find a Secret or a custom resource changed in every update.
        if (!all.IsEmpty)
            metadata.Annotations = Map(all);

        return metadata;
    }

    /// <summary>Returns a Service's metadata. Pulumi must not wait for its endpoints, because the pods are deployed after the Service.</summary>
    public ObjectMetaArgs OfService(string name, string component, ImmutableSortedDictionary<string, string>? annotations = null) =>
        Of(name, component, (annotations ?? s_none).SetItems(NotAwaited));

    /// <summary>Returns a pod template's metadata.</summary>
    public ObjectMetaArgs OfPod(string component, int? shard, ImmutableSortedDictionary<string, string> annotations, ImmutableSortedDictionary<string, string>? labels = null) => new()
    {
        Labels = Map(Labels(component).SetItems(Selector(component, shard)).SetItems(labels ?? s_none)),
        Annotations = Map(platform.Annotations.Entries.SetItems(annotations)),
    };

    /// <summary>Returns the labels that select a deployment's pods. A null component or shard matches any.</summary>
    public ImmutableSortedDictionary<string, string> Selector(string? component = null, int? shard = null)
    {
        var labels = s_none.Add(KubernetesLabels.Name, KubernetesLabels.NameValue).Add(KubernetesLabels.Instance, names.Deployment);
        labels = component is null ? labels : labels.Add(KubernetesLabels.Component, component);
        return shard is null ? labels : labels.Add(KubernetesLabels.Shard, $"{shard}");
    }

    public LabelSelectorArgs SelectorArgs(string? component = null, int? shard = null) =>
        new() { MatchLabels = Map(Selector(component, shard)) };

    public static InputMap<string> Map(IEnumerable<KeyValuePair<string, string>> entries)
    {
        var map = new InputMap<string>();
        foreach (var (key, value) in entries)
        {
            map.Add(key, value);
        }

        return map;
    }

    public ImmutableSortedDictionary<string, string> Labels(string component) => platform.Labels.Entries
        .SetItems(Selector(component))
        .SetItem(KubernetesLabels.ManagedBy, KubernetesLabels.ManagedByValue)
        .SetItem(KubernetesLabels.PartOf, platform.Labels.GetValueOrDefault(KubernetesLabels.PartOf) ?? names.Deployment)
        .SetItem("redisinfra.io/topology", plan.Topology);
}
