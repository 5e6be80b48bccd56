using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Verification;

/// <summary>Collects the differences from the plan that are expected because the user restarts the nodes, and turns them into a warning.</summary>
internal sealed class PendingRestart(RunningDeployment deployment)
{
    private readonly ConcurrentBag<string> _differences = [];

    /// <summary>Null if no restart is pending.</summary>
    public string? Warning => _differences.IsEmpty
        ? null
        : $"a restart is pending: {string.Join("; ", _differences.Order(StringComparer.Ordinal))}. Run `redisinfra restart` [restart-pending]";

    /// <summary>Starts with the nodes that the platform reports as outdated, which covers changes that no check sees, such as the image.</summary>
    public static PendingRestart OfOutdatedNodes(RunningDeployment deployment)
    {
        var pending = new PendingRestart(deployment);
        if (deployment.OutdatedNodes is { IsEmpty: false } nodes)
            pending.Add($"{string.Join(", ", nodes)} started with earlier settings");
        return pending;
    }

    public bool Defers(string directive) => deployment.DeferredDirectives?.Contains(directive, StringComparer.Ordinal) == true;

    public bool MayBeOutdated(RunningNode node) =>
        deployment.DeferredDirectives is not null && deployment.OutdatedNodes?.Contains(node.Name, StringComparer.Ordinal) != false;

    public void Add(string difference) => _differences.Add(difference);
}
