using System.Text.Json.Nodes;
using RedisInfra.Components.Tests;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>
/// An admission webhook for one namespace. Like a service mesh, it puts a container that never ends in front of those of each deployed pod, unless an
/// annotation opts the pod out.
/// </summary>
internal static class SidecarInjector
{
    public const string Container = "mesh";
    public const string Annotation = "mesh.example.com/inject";

    private static readonly string s_sidecar = $$"""
        {
          "name": "{{Container}}", "image": "{{TestImage.Name}}", "imagePullPolicy": "Never",
          "command": ["sh", "-c", "trap exit TERM; sleep infinity & wait"],
          "resources": { "limits": { "cpu": "100m", "memory": "32Mi" } },
          "securityContext": { "allowPrivilegeEscalation": false, "capabilities": { "drop": ["ALL"] } }
        }
        """;

    public static Task<AdmissionWebhook> StartAsync(TestNamespace ns, TestAuthority authority) => AdmissionWebhook.StartAsync(
        ns, authority, """{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }""", PatchOf);

    private static string? PatchOf(JsonNode pod)
    {
        if ((string?)pod["metadata"]!["annotations"]?[Annotation] == "false")
            return null;

        // As with Istio, an annotation keeps the pod's own container the default for kubectl.
        var annotations = pod["metadata"]!["annotations"]?.DeepClone() ?? new JsonObject();
        annotations["kubectl.kubernetes.io/default-container"] = (string?)pod["spec"]!["containers"]![0]!["name"];
        return $$"""
            [{ "op": "add", "path": "/spec/containers/0", "value": {{s_sidecar}} },
             { "op": "add", "path": "/metadata/annotations", "value": {{annotations.ToJsonString()}} }]
            """;
    }
}
