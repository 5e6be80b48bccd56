using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Shell commands that fail where a node that stops would come back without its data, or not at all.</summary>
internal sealed class DockerTrials(RedisPlan plan, DockerPlatform platform, DockerNames names)
{
    /// <summary>The planned image reads the nodes' files and takes their configuration.</summary>
    public string Readable => InPlannedImage(
        string.Concat(plan.DataNodes.Select(n => $"--volume {names.Data(n.Name)}:{DockerFiles.DataOf(n.Name)}:ro ")),
        $"readable {string.Join(' ', plan.DataNodes.Select(n => DockerFiles.DataOf(n.Name)))}");

    /// <summary>Those that run can save what only they have.</summary>
    public string Savable => ForEachRunning(platform.Savable("$node"));

    /// <summary>Checks the same for a destroy, which stops all nodes.</summary>
    public string AllSavable => ForEachRunning(platform.Savable("$node", all: true));

    /// <summary>Their keys need no module and no database that goes.</summary>
    public string Loadable => ForEachRunning($"! {InNode("narrows")} || {InNode("snapshot")} | {InPlannedImage("-i ", "loadable")}");

    // The nodes' configurations differ in their addresses only.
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
