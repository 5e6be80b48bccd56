using Pulumi.Kubernetes.Apps.V1;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace Composition;

/// <summary>An AKS cluster, Sentinel with TLS in a generated namespace, and an application that reads its settings from a Secret.</summary>
public static class ApplicationOnAks
{
    public static IDictionary<string, object?> Define()
    {
        var aks = new AksCluster("aks", new() { Settings = new() { Name = "shop", Location = "swedencentral", AzureRbac = true } });
        var shop = new Namespace("shop", new(), new() { Provider = aks.Provider });

        var sessions = new Redis("sessions", new RedisArgs
        {
            Topology = new SentinelTopology(),
            Platform = new KubernetesPlatform { Namespace = shop.Metadata.Apply(metadata => metadata.Name) },
            Settings = new() { Tls = new() { Enabled = true } },
        }, new() { Providers = { aks.Provider } }).OnKubernetes();

        // The image is examples/web-shop. RedisInfra.Client reads the mounted Secret again for each connection, and the fixed name keeps a rotation from
        // restarting the pods. They start after Redis is ready.
        var secret = sessions.AddConnectionSecret("web", new() { Name = "web-redis" });
        var container = new ContainerArgs
        {
            Name = "web",
            Image = "registry.example.com/shop/web:1.0.0",
            Env = { new EnvVarArgs { Name = "RedisInfra__Client__sessions__SecretDirectory", Value = "/secrets/redis" } },
            VolumeMounts = { new VolumeMountArgs { Name = "redis", MountPath = "/secrets/redis", ReadOnly = true } },
        };
        var pod = new PodSpecArgs { Containers = { container }, Volumes = { new VolumeArgs { Name = "redis", Secret = new SecretVolumeSourceArgs { SecretName = secret } } } };

        // The client labels let the pods through Redis's NetworkPolicy.
        var labels = sessions.ClientLabels.Apply(client => client.Add("app", "web"));
        _ = new Deployment("web", new()
        {
            Metadata = new ObjectMetaArgs { Namespace = sessions.Namespace },
            Spec = new DeploymentSpecArgs
            {
                Selector = new LabelSelectorArgs { MatchLabels = { ["app"] = "web" } },
                Template = new PodTemplateSpecArgs { Metadata = new ObjectMetaArgs { Labels = labels }, Spec = pod },
            },
        }, new() { Provider = aks.Provider });

        return new Dictionary<string, object?>(StringComparer.Ordinal) { ["namespace"] = sessions.Namespace, ["oidcIssuer"] = aks.OidcIssuerUrl };
    }
}
