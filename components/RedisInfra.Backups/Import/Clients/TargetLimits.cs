using RedisInfra.Topology;

namespace RedisInfra.Backups;

/// <summary>What a deployment refuses that a single server allows, and which settings lift those limits.</summary>
/// <param name="Databases">The number of databases.</param>
/// <param name="ClusterShards">The primaries among which clients must route their keys. 0 if clients see no cluster.</param>
internal sealed record TargetLimits(RunningDeployment Deployment, int Databases, int ClusterShards)
{
    // Learn, azure/redis/architecture, "Multi-key commands". Geo-replication allows fewer, but it also refuses an import.
    private static readonly string[] s_splitByProxy = ["DEL", "EXISTS", "MGET", "MSET", "TOUCH", "UNLINK"];

    /// <summary>Whether the keys of a command, a transaction or a script must share a hash slot.</summary>
    public bool HasSlots => ClusterShards > 0 || HasProxy;

    /// <summary>The clustering policy of Managed Redis, or null.</summary>
    private string? Policy => Deployment.Service?.Expected.GetValueOrDefault("database.clusteringPolicy");

    private bool HasProxy => Policy is "EnterpriseCluster";

    /// <summary>Returns whether a command fails outside a transaction if its keys are in several slots.</summary>
    public bool NeedsOneSlot(string command) => HasProxy ? !IsSplitByProxy(command) : HasSlots;

    /// <summary>Names the setting that avoids the findings, in whole sentences.</summary>
    public string AdviseOn(IReadOnlyList<ClientFinding> findings)
    {
        if (Policy is not null)
            return string.Join(' ', AdviseOnManagedRedis(findings));
        if (Deployment.Service is not null)
            return HasSlots ? "A deployment with `topology: { kind: replication }` has no shards, and several databases." : AdviseOnDatabases();
        if (!HasSlots)
            return $"Raise `redis.databases`, which is {Databases}, and deploy.";
        var gateway = Deployment.External is null ? "" : " The gateway does not hide the cluster from external clients.";
        return $"A deployment with `topology: {{ kind: sentinel }}` or `replication` has no shards, and several databases.{gateway}";
    }

    private static bool IsSplitByProxy(string command) => s_splitByProxy.Contains(command, StringComparer.Ordinal);

    private static string AdviseOnDatabases() =>
        "No setting adds a database to this service, so import each database into a deployment of its own, and let its clients use database 0.";

    private static IEnumerable<string> AdviseOnManagedRedis(IReadOnlyList<ClientFinding> findings)
    {
        var ofSlots = findings.Where(finding => finding.Problem != ClientProblem.Select).ToList();
        if (ofSlots.Count > 0)
        {
            yield return "A new deployment with `topology: { kind: replication }` and `platform.clusteringPolicy: NoCluster` has no shards, up to 24 GB.";
            if (ofSlots.TrueForAll(finding => finding.Problem == ClientProblem.Moved || IsSplitByProxy(finding.Detail)))
                yield return "For these commands, `EnterpriseCluster` works too, at any size.";
        }

        if (ofSlots.Count < findings.Count)
            yield return AdviseOnDatabases();
    }
}
