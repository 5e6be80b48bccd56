using System.Collections.Concurrent;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Adds the time of the last promotion to each deployment's status.</summary>
internal sealed class LastFailoverReader(DeployedStack stack, TimeProvider time)
{
    // Keeps `status --watch` from reading all logs every two seconds.
    private readonly ConcurrentDictionary<string, (string Primaries, DateTimeOffset? At)> _known = new(StringComparer.Ordinal);

    public Task<DeploymentStatus[]> AddToAsync(DeploymentStatus[] statuses, CancellationToken stop) =>
        Task.WhenAll(statuses.Select(async status => status with { LastFailover = await ReadAsync(status, stop) }));

    private async Task<DateTimeOffset?> ReadAsync(DeploymentStatus status, CancellationToken stop)
    {
        var deployment = stack.Deployments.FirstOrDefault(each => each.Name == status.Name);
        if (deployment is not { Shape.ReplicasPerPrimary: > 0 } || stack.Unreachable.ContainsKey(status.Name))
            return null;
        var primaries = string.Join(' ', status.Nodes.Where(node => node.Role is NodeRole.Primary).Select(node => node.Name));
        if (_known.TryGetValue(status.Name, out var known) && known.Primaries == primaries)
            return known.At;

        var history = await EventReader.ReadAsync(deployment, time, stop);
        var at = history.Events.LastOrDefault(happened => happened.Kind is LifecycleEventKind.Promoted)?.At;
        _known[status.Name] = (primaries, at);
        return at;
    }
}
