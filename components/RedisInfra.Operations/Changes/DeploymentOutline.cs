using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>What a deployment will be after an update, in the words of a preview.</summary>
internal sealed record DeploymentOutline(string Runs, string Memory, string WhenFull, string Persistence, string Connect)
{
    /// <param name="secretSettings">The paths of the settings whose values must not be printed.</param>
    public static DeploymentOutline Of(PlannedDeployment next, IEnumerable<string> secretSettings)
    {
        string Unless(string fact, params string[] sources) =>
            secretSettings.Any(path => sources.Any(source => path.StartsWith(source, StringComparison.Ordinal)))
                ? SettingValue.Mask
                : fact;

        return new(
            Unless(NodesOf(next), "topology"),
            Unless(MemoryOf(next), "memory", "topology", "platform.sku"),
            Unless(WhenFullOf(next.Settings.Memory), "memory.policy"),
            Unless(PersistenceOf(next.Settings.Persistence) + BackupsOf(next), "persistence"),
            Unless(ConnectionOf(next), "topology.kind", "tls.enabled", "tls.mode", "auth.enabled"));
    }

    public IEnumerable<(string Name, string Fact)> Facts() =>
        [("runs", Runs), ("memory", Memory), ("when full", WhenFull), ("persistence", Persistence), ("connect", Connect)];

    private static string NodesOf(PlannedDeployment next)
    {
        var shape = next.Plan.Shape;
        var primaries = shape.Primaries == 1 ? "1 primary" : $"{Plural.Count(shape.Primaries, "shard")}, each 1 primary";
        var replicas = shape.ReplicasPerPrimary == 0 ? "no replica" : Plural.Count(shape.ReplicasPerPrimary, "replica");
        var sentinels = next.Plan.Sentinels.Any() ? $", and {Plural.Count(shape.Sentinels, "sentinel")}" : "";
        return $"{primaries} with {replicas}{sentinels}, on {next.Platform}";
    }

    private static string MemoryOf(PlannedDeployment next)
    {
        var (memory, shape) = (next.Settings.Memory, next.Plan.Shape);
        var limit = memory.IsLimitStated ? $"a limit of {memory.Limit}" : $"the default limit of {memory.Limit}";
        if (next.Plan.Nodes.IsEmpty)
            return next.ServiceSize ?? $"chosen by the service, for {limit} per shard";

        var perShard = MemoryBudget.For(next.Settings, shape).MaxMemory.Bytes;
        var split = shape.Primaries == 1 ? "" : $" ({RoundedDown(perShard)} per shard)";
        return $"{RoundedDown(perShard * shape.Primaries)} for data{split}, within {limit} per node";
    }

    private static string WhenFullOf(MemorySettings memory)
    {
        var effect = memory switch
        {
            { EvictsAnyKey: true } => "keys are evicted",
            { IsCache: true } => "keys with a TTL are evicted, and writes fail once none is left",
            _ => "writes fail",
        };
        return $"{effect} ({WireName.Of(memory.Policy)})";
    }

    private static string PersistenceOf(PersistenceSettings persistence)
    {
        var flushed = persistence.Fsync switch
        {
            FsyncPolicy.Always => "after every write",
            FsyncPolicy.EverySec => "every second",
            _ => "by the operating system",
        };
        return persistence.Mode switch
        {
            PersistenceMode.None => "none; a node that crashes loses its data",
            PersistenceMode.Rdb => "snapshots; a node that crashes loses its writes since the last one",
            PersistenceMode.Aof => $"append-only file, flushed {flushed}",
            _ => $"snapshots, and an append-only file, flushed {flushed}",
        };
    }

    private static string BackupsOf(PlannedDeployment next) =>
        next.NeedsBackupTimer ? "; backups run once you install the timer from `redisinfra render`" : "";

    private static string ConnectionOf(PlannedDeployment next)
    {
        var route = next.Plan.Shape switch
        {
            { HasPrimaryService: true } => "REDIS_URL, which follows the primary",
            { Slots: > 0 } => "REDIS_URL with a cluster client",
            { Failover: FailoverMode.Sentinel } => "SENTINEL_ADDRS, or REDIS_URL, which needs the first node",
            _ => "REDIS_URL",
        };

        // A managed service decides on TLS and credentials itself.
        if (next.Plan.Nodes.IsEmpty)
            return route;
        var password = next.Settings.Auth.Enabled ? "password" : "no password";
        var encryption = next.Settings.Tls switch
        {
            { Enabled: false } => "no TLS",
            { Mode: TlsMode.Allow } => "plain text, with TLS on a second port",
            { Mode: TlsMode.Prefer } => "TLS, with plain text on a second port",
            _ => "TLS",
        };
        return $"{route}; {password}, {encryption}";
    }

    private static string RoundedDown(long bytes) => bytes < 1L << 30
        ? string.Create(CultureInfo.InvariantCulture, $"{bytes >> 20}Mi")
        : string.Create(CultureInfo.InvariantCulture, $"{((10 * bytes) >> 30) / 10.0:0.#}Gi");
}
