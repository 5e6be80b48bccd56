using System.Text.Json.Nodes;
using RedisInfra.PulumiBridge.Rpc;

namespace RedisInfra.PulumiBridge.Providers.Kubernetes;

/// <summary>The provider's configuration.</summary>
internal sealed class ProviderSettings(JsonObject values)
{
    private static readonly string[] s_clusterSelectors = ["kubeconfig", "context"];

    private readonly JsonObject _values = values.WithoutSecretMarks();

    public bool ServerSideApply => _values.TextAt("enableServerSideApply") is not "false";

    public bool ConfigMapsAreMutable => IsOn("enableConfigMapMutable");

    public bool SecretsAreMutable => IsOn("enableSecretMutable");

    public bool UpsertsExistingObjects => IsOn("upsertExistingObjects");

    public bool ForcesPatches => IsOn("enablePatchForce");

    public string Namespace => _values.TextAt("namespace");

    private Kubeconfig? OwnKubeconfig => Kubeconfig.Load(_values.TextAt("kubeconfig"), _values.TextAt("context"));

    /// <summary>
    /// The configured kubeconfig, which is one path or a text, or else the first file in <c>KUBECONFIG</c> that has the context. Unlike the real
    /// provider, this merges no files and never reads <c>~/.kube/config</c>.
    /// </summary>
    public Kubeconfig? LoadKubeconfig() => _values.TextAt("kubeconfig").Length > 0
        ? OwnKubeconfig
        : (Environment.GetEnvironmentVariable("KUBECONFIG") ?? "").Split(Path.PathSeparator)
            .Select(path => Kubeconfig.Load(path, _values.TextAt("context")))
            .FirstOrDefault(found => found is not null);

    /// <summary>Compares two configurations. Replacing the provider replaces all its objects, which is right only if the cluster may be another one.</summary>
    public DiffResponse DiffTo(ProviderSettings next)
    {
        var (identifier, nextIdentifier) = (_values.TextAt("clusterIdentifier"), next._values.TextAt("clusterIdentifier"));
        var mayBeAnotherCluster = s_clusterSelectors.Any(name => Properties.IsUnknown(next._values[name]))
            || (OwnKubeconfig is { } before && next.OwnKubeconfig is { } after && !JsonNode.DeepEquals(before.Cluster, after.Cluster));

        bool Replaces(string name)
        {
            if (name is "clusterIdentifier")
                return identifier.Length > 0 && nextIdentifier.Length > 0;
            var keepsIdentifier = identifier.Length > 0 && identifier == nextIdentifier;
            return s_clusterSelectors.Contains(name) && mayBeAnotherCluster && !keepsIdentifier;
        }

        return PropertyChanges.Between(_values, next._values, (name, _) => Replaces(name));
    }

    private bool IsOn(string name) => _values.TextAt(name) is "true";
}
