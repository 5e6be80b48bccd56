using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Networking.V1;
using Pulumi.Kubernetes.Rbac.V1;
using Pulumi.Kubernetes.Types.Inputs.Networking.V1;
using Pulumi.Kubernetes.Types.Inputs.Rbac.V1;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Registers the RBAC and NetworkPolicy that let only the verification pod inject faults into this deployment's pods.</summary>
internal sealed class PodDrillRights(PlatformRequest request, RedisPlan plan, KubernetesPlatform platform, KubernetesNames names, Metadata metadata)
{
    private const string Component = "verification";

    // The usual ports of the API server behind its Service. The policy allows them by port, because it cannot select the API server as a pod.
    private static readonly int[] s_apiServer = [443, 6443];

    public IEnumerable<Resource> Register()
    {
        yield return KubernetesPolicies.Account(request, $"{request.Name}-{Component}", metadata.Of(names.Verification, Component), platform);
        yield return new Role($"{request.Name}-{Component}", new RoleArgs
        {
            Metadata = metadata.Of(names.Verification, Component),
            Rules =
            [
                Allow("pods", "get", "delete"),
                .. request.Settings.Verification.Drills.Any(drill => PodDrills.NeedsExec(drill, plan.Shape))
                    ? [Allow("pods/exec", "get", "create")]
                    : Array.Empty<PolicyRuleArgs>(),
                .. request.Settings.Verification.Drills.Contains(DrillKind.Zone)
                    ? [AllowListing("", "pods"), AllowListing("discovery.k8s.io", "endpointslices")]
                    : Array.Empty<PolicyRuleArgs>(),
            ],
        }, request.Child());
        yield return new RoleBinding($"{request.Name}-{Component}", new RoleBindingArgs
        {
            Metadata = metadata.Of(names.Verification, Component),
            RoleRef = new RoleRefArgs { ApiGroup = "rbac.authorization.k8s.io", Kind = "Role", Name = names.Verification },
            Subjects = { new SubjectArgs { Kind = "ServiceAccount", Name = names.Verification, Namespace = names.Namespace } },
        }, request.Child());
        if (platform.NetworkPolicy.Enabled)
        {
            yield return new NetworkPolicy($"{request.Name}-{Component}", new NetworkPolicyArgs
            {
                Metadata = metadata.Of(names.Verification, Component),
                Spec = new NetworkPolicySpecArgs
                {
                    PodSelector = metadata.SelectorArgs(Component),
                    PolicyTypes = { "Egress" },
                    Egress = { new NetworkPolicyEgressRuleArgs { Ports = [.. s_apiServer.Select(p => KubernetesPolicies.Port(p))] } },
                },
            }, request.Child());
        }
    }

    private static PolicyRuleArgs AllowListing(string group, string resource) => new() { ApiGroups = { group }, Resources = { resource }, Verbs = { "list" } };

    private PolicyRuleArgs Allow(string resource, params string[] verbs) => new()
    {
        ApiGroups = { "" },
        Resources = { resource },
        ResourceNames = [.. plan.Nodes.Select(n => n.Name)],
        Verbs = verbs,
    };
}
