using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Components.Docker;

/// <summary>Builds the shell text that keeps a supervisor of the monitor loop in every node's container.</summary>
internal sealed class DockerProtection(RedisPlan plan, DockerPlatform platform)
{
    // The brackets keep the pattern from matching this command's own line.
    private const string HasSupervisor = """cat /proc/[0-9]*/cmdline 2>/dev/null | tr "\000" " " | grep -q "node[.]sh supervise" """;

    /// <summary>Starts the missing supervisors. They log to the container's log. Never fails, because the checks report a node that stays unprotected.</summary>
    public string Repair => InEveryNode($"SAVES_ON_STOP=yes sh {DockerNames.Script} protect 2>/proc/1/fd/2");

    /// <summary>Fails, and names the containers, if <see cref="Repair"/> has something to do.</summary>
    public string Probe => $"! {InEveryNode($"{HasSupervisor}|| echo \"$0 has no supervised monitor loop\"")} | grep . >&2";

    // In parallel, because most of a `docker exec` is waiting.
    private string InEveryNode(string script)
    {
        var containers = plan.Nodes.Select(node => platform.NamesOf(plan.Deployment).Node(node.Name));
        return $"(for node in {string.Join(' ', containers)}; do {platform.Docker($"exec $node sh -c {ShellWord.Of(script)} $node")} & done; wait)";
    }
}
