using System.Globalization;
using RedisInfra.Components;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>What a stack's deployments are together, with paths as the file writes them.</summary>
internal static class StackRules
{
    /// <summary>How many a server has by itself.</summary>
    private const int DefaultDatabases = 16;

    /// <summary>Where deployments would meet.</summary>
    public static IEnumerable<SettingError> Validate(IReadOnlyCollection<DeploymentConfig> deployments)
    {
        var set = new DeploymentSet();
        return
        [
            .. from found in new StackPrometheus(deployments).Validate(set)
               select found.Error.Under(PathOf(found.Deployment)),
            .. from deployment in deployments
               from error in set.Add(deployment.Platform, deployment.Plan())
               select error.Under(PathOf(deployment)),
        ];
    }

    /// <summary>What of the hosts stands in the way.</summary>
    public static IEnumerable<SettingError> Host(IReadOnlyCollection<DeploymentConfig> deployments) =>
        (from deployment in deployments
         from error in deployment.Platform.CheckHost(deployment.Plan())
         select (Deployment: deployment, Error: error))
        .Concat(new StackPrometheus(deployments).CheckHost())
        .Select(found => found.Error.Under(PathOf(found.Deployment)));

    /// <summary>Finds the deployments that the embedded engine must not touch. Under Pulumi, each component checks this for itself.</summary>
    public static IEnumerable<SettingError> OwnedByPulumi(IEnumerable<DeploymentConfig> deployments) =>
        from deployment in deployments
        from error in OwnershipRules.Validate(deployment.Platform with { Engine = DeploymentEngine.Embedded }, deployment.Plan())
        select error.Under(PathOf(deployment));

    /// <summary>Limits that are lowered below what is in use.</summary>
    public static IEnumerable<SettingError> Room(IEnumerable<DeploymentConfig> deployments, IReadOnlyDictionary<string, KeyCensus> counts) =>
        from deployment in deployments
        let fullest = counts.GetValueOrDefault(deployment.Name)?.Shards.Values.MaxBy(s => s.Memory)
        where fullest is not null
        let settings = deployment.Settings.ToRedisSettings()
        let planned = MemoryBudget.For(settings, deployment.Topology.Shape(settings)).MaxMemory.Bytes
        where planned < fullest.Memory && (fullest.MaxMemory == 0 || planned < fullest.MaxMemory)
        select RoomError(deployment, settings, planned, fullest);

    /// <summary>Fewer databases than hold keys: a server doesn't start with data of one that it doesn't have.</summary>
    public static IEnumerable<SettingError> Databases(IEnumerable<DeploymentConfig> deployments, IReadOnlyDictionary<string, KeyCensus> counts) =>
        from deployment in deployments
        let last = counts.GetValueOrDefault(deployment.Name)?.Shards.Values.MaxBy(s => s.LastDatabase)
        where last is not null
        let written = deployment.Settings.Directives.GetValueOrDefault("databases").Text
        let planned = written is null ? DefaultDatabases : int.Parse(written, CultureInfo.InvariantCulture)
        where last.LastDatabase >= planned
        select new SettingError($"{PathOf(deployment)}.redis.databases", written, string.Create(
            CultureInfo.InvariantCulture, $"{last.Node} has keys in database {last.LastDatabase}. Set at least {last.LastDatabase + 1}, or delete those keys first"))
        { Code = "databases-in-use" };

    private static SettingError RoomError(DeploymentConfig deployment, RedisSettings settings, long planned, KeyCount fullest)
    {
        var (setting, found, enough) = settings.Memory.MaxMemory is { } fixedSize
            ? ("memory.maxmemory", fixedSize, MemorySize.Mebibytes(Math.Ceiling(fullest.Memory / (double)MemorySize.Mebibytes(1).Bytes)))
            : ("memory.limit", settings.Memory.Limit, EnoughFor(deployment, settings, fullest.Memory));
        return new($"{PathOf(deployment)}.{setting}", found.ToString(), string.Create(
            CultureInfo.InvariantCulture,
            $"results in a maxmemory of {Mebibytes(planned)}, but {fullest.Node} already uses {Mebibytes(fullest.Memory)}. Set at least {enough}, or delete data first"))
        { Code = "memory-in-use" };
    }

    private static MemorySize EnoughFor(DeploymentConfig deployment, RedisSettings settings, long memory)
    {
        var shape = deployment.Topology.Shape(settings);
        return MemorySizes(settings.Memory.Limit).First(limit =>
            MemoryBudget.For(settings with { Memory = settings.Memory with { Limit = limit } }, shape).MaxMemory.Bytes >= memory);
    }

    private static IEnumerable<MemorySize> MemorySizes(MemorySize from)
    {
        for (var mebibytes = from.Bytes / MemorySize.Mebibytes(1).Bytes + 1; ; mebibytes++)
        {
            yield return MemorySize.Mebibytes(mebibytes);
        }
    }

    private static string Mebibytes(long bytes) =>
        string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)MemorySize.Mebibytes(1).Bytes:0.0}Mi");

    /// <summary>What is accepted and worth telling.</summary>
    public static IEnumerable<SettingAdvice> Advice(IEnumerable<DeploymentConfig> deployments) =>
        from deployment in deployments
        from advice in deployment.Platform.Advise(deployment.Topology, deployment.ToArgs().Settings)
        select advice with { Path = $"{PathOf(deployment)}.{advice.Path}" };

    private static string PathOf(DeploymentConfig deployment) => $"redisinfra:deployments.{deployment.Name}";
}
