using k8s;
using k8s.Models;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>What applies where <c>platform.primaryService</c> leaves a choice open. A running deployment keeps what it has.</summary>
/// <param name="HasService">Whether the deployment runs with a primary Service. Null if no deployment was found, which then gets one.</param>
/// <param name="OnEveryNode">Whether its proxies run on every Kubernetes node. For proxies that do not exist yet, whether the cluster suits that.</param>
internal sealed record ProxyDefaults(bool? HasService, bool OnEveryNode)
{
    /// <summary>The annotation of the proxies' ConfigMap. An update writes it before any pod, so it also tells what an interrupted update chose.</summary>
    public const string EveryNodeAnnotation = "redisinfra.io/every-node";

    /// <summary>The largest cluster in which a new deployment takes a pod on each Kubernetes node unasked.</summary>
    public const int MostNodes = 20;

    // The first version whose Services accept `trafficDistribution: PreferSameNode` by default.
    private static readonly Version s_firstVersion = new(1, 34);

    public static ProxyDefaults Unknown { get; } = new(HasService: null, OnEveryNode: false);

    /// <summary>Returns <see cref="Unknown"/> if the cluster does not answer, which the guards report.</summary>
    public static async Task<ProxyDefaults> ReadAsync(KubernetesAccess access)
    {
        try
        {
            var maps = await Task.WhenAll(
                access.Objects.FindConfigMapAsync(KubernetesLayout.FormConfigMap(access.Name)),
                access.Objects.FindConfigMapAsync($"{access.Name}-{KubernetesLayout.Proxy}"));
            var facts = maps[0]?.Data is { } form && form.TryGetValue("deployment.env", out var text) ? DeployedFiles.ParseFacts(text) : null;
            var onEveryNode = maps[1] is { } proxies ? proxies.GetAnnotation(EveryNodeAnnotation) is not null : await SuitsEveryNodeAsync(access);
            return new(facts?.ContainsKey("PRIMARY_SERVICE"), onEveryNode);
        }
        catch (CommandException)
        {
            return Unknown;
        }
    }

    /// <summary>Refuses to change the addresses of a deployment that was taken for a new one.</summary>
    /// <param name="previous">Null if the guards found no deployment.</param>
    public IEnumerable<SettingError> Validate(ExpectedShape? previous, ExpectedShape next)
    {
        if (HasService is null && previous is { HasPrimaryService: false } && next.HasPrimaryService)
        {
            yield return new("platform.primaryService.enabled", Found: null,
                "cannot read from the cluster whether this deployment has a primary Service, and its last update had none. "
                + "Set this to false to keep its addresses, or to true to add the Service")
            { Code = "missing" };
        }
    }

    private static async Task<bool> SuitsEveryNodeAsync(KubernetesAccess access)
    {
        var version = await new ClusterObjects(access).FindVersionAsync();
        if (VersionText.Parse(version) is not { } parsed || parsed < s_firstVersion)
            return false;
        try
        {
            var nodes = await access.Cluster.CallAsync(
                new("list", "nodes", null), (api, stop) => api.CoreV1.ListNodeAsync(limit: MostNodes + 1, cancellationToken: stop));
            return nodes.Items.Count <= MostNodes && await access.Cluster.AllowsAsync(new("create", "daemonsets", access.Namespace) { Group = "apps" });
        }
        catch (CommandException e) when (e.Code == ClusterErrors.Forbidden)
        {
            return false;
        }
    }
}
