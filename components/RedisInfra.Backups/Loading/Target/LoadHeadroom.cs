using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Backups;

/// <summary>
/// How far <c>maxmemory</c> is raised during a load. The keys of a full server need some more memory while they are written
/// again, for the load's buffers and for growing hash tables. A server that loads its own snapshot ignores the limit too.
/// </summary>
internal sealed class LoadHeadroom(RunningDeployment deployment)
{
    private const long Mebibyte = 1024 * 1024;

    /// <summary>Returns the raised limit, which stays within what the node reserves for buffers and forks.</summary>
    public long CeilingFor(long maxMemory)
    {
        if (deployment.Service is not null || maxMemory == long.MaxValue)
            return maxMemory;
        var usualReserve = (maxMemory / 20) + (4 * Mebibyte);
        if (deployment.MemoryLimit is not { } limit)
            return maxMemory + usualReserve;
        var halfOfReserve = (limit - maxMemory) / 2;
        return maxMemory + Math.Clamp(halfOfReserve, 0, usualReserve + (maxMemory / 5));
    }

    /// <summary>Returns a server's own limit. That is the current one, unless a load was killed before it could lower the limit.</summary>
    public long NormalLimit(long current)
    {
        var configured = deployment.DataNodes.FirstOrDefault()?.Configuration.GetValueOrDefault("maxmemory");
        return long.TryParse(configured, CultureInfo.InvariantCulture, out var planned) && current == CeilingFor(planned) ? planned : current;
    }
}
