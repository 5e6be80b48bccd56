using Pulumi;
using Pulumi.Docker;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Delays the replacement of a node's container while another node of its shard loads or synchronizes.</summary>
/// <remarks>
/// A container cannot wait for that as it stops, because its grace period is fixed. The provider's wait for a healthy
/// container has a fixed timeout too, and would block a new deployment, whose replicas start before their primary.
/// </remarks>
internal sealed class DockerRollout(PlatformRequest request, RedisPlan plan, DockerPlatform platform)
{
    private readonly DockerNames _names = platform.NamesOf(plan.Deployment);

    /// <summary>Registers the Command that waits, if the node has peers. Returns the resource that its container must follow.</summary>
    public Resource WaitBefore(NodePlan node, RemoteImage image, Resource after)
    {
        var peers = plan.DataNodes.Where(other => other.Shard == node.Shard && other.Name != node.Name).ToList();
        if (node.Kind != NodeKind.Data || peers.Count == 0)
            return after;

        // These inputs change whenever the container is replaced, and so run the Command again.
        var revision = DockerContainers.RevisionOf(node, plan, request.Settings, platform);
        var args = new DockerCommand(Script(node, peers))
        {
            Environment = { ["REDISINFRA_IMAGE"] = image.ImageId, ["REDISINFRA_CONFIGURATION"] = revision.Replace! },
        };
        return args.Register($"{node.Name}-rollout", request.Child(after));
    }

    // A node that does not run serves nothing that a wait could protect. A peer may exit meanwhile, which must not fail
    // the update that repairs it.
    private string Script(NodePlan node, IEnumerable<NodePlan> peers) => $"""
        {Verb(_names.Node(node.Name), "same-transport")} 2>/dev/null || return 0
        for peer in $({platform.Docker($"ps --quiet --filter status=running {string.Join(' ', peers.Select(NameFilter))}")}); do
          {Verb("$peer", "await-ready")} || :
        done
        """;

    private string NameFilter(NodePlan node) => $"--filter name=^/{_names.Node(node.Name)}$";

    private string Verb(string container, string verb) => platform.Command($"exec {container} sh {DockerNames.Script} {verb}");
}
