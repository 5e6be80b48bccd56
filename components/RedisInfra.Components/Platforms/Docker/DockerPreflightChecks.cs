using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Builds shell commands that fail if a stopped node would restart without its data, or would not restart at all.</summary>
internal sealed class DockerPreflightChecks(RedisPlan plan, DockerPlatform platform, DockerNames names)
{
    /// <summary>Checks that the planned image can read the nodes' data files and accepts their configuration.</summary>
    public string Readable => InPlannedImage(
        string.Concat(plan.DataNodes.Select(n => $"--volume {names.Data(n.Name)}:{DockerFiles.DataOf(n.Name)}:ro ")),
        $"readable {string.Join(' ', plan.DataNodes.Select(n => DockerFiles.DataOf(n.Name)))}");

    /// <summary>Gives the running nodes their new certificates. Later steps cannot reach a node whose certificate has expired or is from another CA.</summary>
    public string Reachable => ForEachRunning(InNode("certificate"));

    /// <summary>Checks that each running node can save any data that no other node has.</summary>
    public string Savable => ForEachRunning(new DockerControls(platform).Savable("$node"));

    /// <summary>Like <see cref="Savable"/>, but for a destroy, which stops all nodes.</summary>
    public string AllSavable => ForEachRunning(new DockerControls(platform).Savable("$node", all: true));

    /// <summary>Checks that the running nodes' keys need no module or database that the update removes.</summary>
    public string Loadable => ForEachRunning($"! {InNode("narrows")} || {InNode("snapshot")} | {InPlannedImage("-i ", "loadable")}");

    // Only the first node's configuration is checked, because the nodes' configurations differ only in their addresses.
    private string InPlannedImage(string options, string verb) => platform.Command(
        $"run --rm --network none --cap-drop ALL --user {DockerSandbox.NodeUser} --volume {names.Configuration}:{DockerNames.Root}:ro "
        + $"{options}{DockerSandbox.Options(platform)}--entrypoint sh {platform.Image} "
        + $"{DockerNames.Script} {verb} {DockerNames.NodeHome(plan.DataNodes.First().Name)}/conf/redis.conf");

    private string InNode(string verb) => platform.Docker($"exec $node sh {DockerNames.Script} {verb}");

    private string ForEachRunning(string command)
    {
        var running = platform.Docker($"ps --quiet {string.Join(' ', plan.DataNodes.Select(n => $"--filter name=^/{names.Node(n.Name)}$"))}");
        return $"for node in $({running}); do {command} || exit 1; done";
    }
}
