using Pulumi;
using Pulumi.Kubernetes.Batch.V1;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Batch.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using Pulumi.Random;
using Pulumi.Utilities;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.PulumiSample;

/// <summary>A user's program whose <see cref="Redis"/> takes a generated namespace and a generated Secret, and an application pod that writes a key.</summary>
internal static class ComponentWithReferences
{
    public static IDictionary<string, object?> Define()
    {
        // An inline Automation API program and a component provider do not have this variable.
        Environment.SetEnvironmentVariable("PULUMI_MONITOR", null);
        var config = new Config();
        var provider = new Pulumi.Kubernetes.Provider("cluster", new() { Context = "redisinfra-test", EnableConfigMapMutable = true, EnableSecretMutable = true });
        var options = new CustomResourceOptions { Provider = provider };
        var suffix = new RandomId("suffix", new() { ByteLength = 4 });
        var generated = Output.Format($"{config.Require("namespace")}-{suffix.Hex}");
        var created = new Namespace("shop", new() { Metadata = new ObjectMetaArgs { Name = generated } }, options);
        var ns = created.Id.Apply(_ => generated);
        var password = new RandomPassword("password", new() { Length = 24, Special = false });
        var secret = new Secret("passwords", new() { Metadata = new ObjectMetaArgs { Namespace = ns }, StringData = { ["redis-password"] = password.Result } }, options);

        // As when the resource that it comes from is being updated.
        var isHidden = config.GetBoolean("unknown") == true && Deployment.Instance.IsDryRun;
        var redis = new Redis("data", new RedisArgs
        {
            Topology = config.Get("topology") == "cluster" ? new ClusterTopology() : new StandaloneTopology(),
            Platform = new KubernetesPlatform { Namespace = isHidden ? OutputUtilities.CreateUnknown("") : ns, Image = config.Require("image"), Protect = false },
            Settings = new()
            {
                Memory = new() { Limit = MemorySize.Mebibytes(128) },
                Auth = new() { ExistingSecret = secret.Id.Apply(id => id.Split('/')[^1]) },
            },
        }, new ComponentResourceOptions { Providers = { provider } });

        // The pod uses no output of the component, so only `DependsOn` makes it wait. It is not retried.
        var container = new ContainerArgs
        {
            Name = "write",
            Image = config.Require("image"),
            Command = { "sh", "-c", "[ \"$(redis-cli -h data-primary SET order 1)\" = OK ]" },
            Env = { new EnvVarArgs { Name = "REDISCLI_AUTH", Value = password.Result } },
            SecurityContext = new SecurityContextArgs { AllowPrivilegeEscalation = false, Capabilities = new CapabilitiesArgs { Drop = { "ALL" } } },
        };
        var restricted = new PodSecurityContextArgs { RunAsNonRoot = true, RunAsUser = 999, SeccompProfile = new SeccompProfileArgs { Type = "RuntimeDefault" } };
        var pod = new PodTemplateSpecArgs
        {
            Metadata = new ObjectMetaArgs { Labels = { ["redisinfra.io/client"] = "data" } },
            Spec = new PodSpecArgs { RestartPolicy = "Never", SecurityContext = restricted, Containers = { container } },
        };
        _ = new Job(
            "application",
            new() { Metadata = new ObjectMetaArgs { Namespace = ns }, Spec = new JobSpecArgs { BackoffLimit = 0, Template = pod } },
            new() { Provider = provider, DependsOn = { redis } });
        return new Dictionary<string, object?> { ["namespace"] = ns, ["password"] = password.Result };
    }
}
