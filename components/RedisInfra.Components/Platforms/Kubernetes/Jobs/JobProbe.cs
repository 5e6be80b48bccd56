using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Networking.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Networking.V1;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Gives the verification Job the team's probe. The URL has a Secret of its own, which no backup pod mounts.</summary>
internal sealed class JobProbe(PlatformRequest request, KubernetesPlatform platform, KubernetesNames names, Metadata metadata)
{
    private const string Name = "probe";
    private const string Component = "verification";
    private const string Directory = "/etc/redis-probe";
    private const string Key = "url";

    public VolumeArgs Volume() => new()
    {
        Name = Name,
        Secret = new SecretVolumeSourceArgs { SecretName = names.With(Name), DefaultMode = Pods.ReadableByGroup },
    };

    public static void AddTo(ContainerArgs verifier)
    {
        verifier.Args.Add("--probe", $"{Directory}/{Key}");
        verifier.VolumeMounts.Add(Pods.Mount(Name, Directory));
    }

    public IEnumerable<Resource> Register(string url)
    {
        yield return new Secret($"{request.Name}-{Name}", new SecretArgs
        {
            Metadata = metadata.Of(names.With(Name), Component),
            Type = "Opaque",
            StringData = new InputMap<string> { { Key, Output.CreateSecret(url) } },
        }, request.Child());
        if (!platform.NetworkPolicy.Enabled)
            yield break;

        // Every TCP port is open, because a policy sees the pod's port behind a Service, and not the port in the URL.
        yield return new NetworkPolicy($"{request.Name}-{Name}", new NetworkPolicyArgs
        {
            Metadata = metadata.Of(names.With(Name), Component),
            Spec = new NetworkPolicySpecArgs
            {
                PodSelector = metadata.SelectorArgs(Component),
                PolicyTypes = { "Egress" },
                Egress = { new NetworkPolicyEgressRuleArgs { Ports = { new NetworkPolicyPortArgs { Protocol = "TCP" } } } },
            },
        }, request.Child());
    }
}
