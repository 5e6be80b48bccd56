using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace Composition;

/// <summary>A platform team's own component: Redis with the company's defaults, in a namespace of its own.</summary>
public sealed class TeamCache : ComponentResource
{
    public TeamCache(string name, Input<string> team, MemorySize memory, ComponentResourceOptions? options = null)
        : base("example:index:TeamCache", name, options)
    {
        var home = new Namespace(name, new(), new() { Parent = this });
        var redis = new Redis(name, new RedisArgs
        {
            Topology = new SentinelTopology(),
            Platform = new KubernetesPlatform { Namespace = home.Metadata.Apply(metadata => metadata.Name), Labels = { ["team"] = team } },
            Settings = new()
            {
                Memory = new() { Limit = memory },
                Tls = new() { Enabled = true },
                Monitoring = new() { Enabled = true },
                Waivers = new() { Backup = "a team can fill its cache again" },
            },
            Production = true,
        }, new() { Parent = this }).OnKubernetes();

        Namespace = redis.Namespace;
        Secret = redis.AddConnectionSecret("app");
        RegisterOutputs();
    }

    [Output("namespace")]
    public Output<string> Namespace { get; private set; }

    [Output("secret")]
    public Output<string> Secret { get; private set; }

    /// <summary>A program that uses the component twice. Everything inside it inherits the provider.</summary>
    public static IDictionary<string, object?> Define()
    {
        var cluster = new Pulumi.Kubernetes.Provider("cluster", new() { EnableServerSideApply = true, EnableConfigMapMutable = true, EnableSecretMutable = true });
        var carts = new TeamCache("carts", "checkout", "512Mi", new() { Providers = { cluster } });
        var search = new TeamCache("search", "catalog", "2Gi", new() { Providers = { cluster } });

        return new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["carts"] = Output.Format($"{carts.Namespace}/{carts.Secret}"),
            ["search"] = Output.Format($"{search.Namespace}/{search.Secret}"),
        };
    }
}
