using RedisInfra.Verification;
using StackExchange.Redis;

namespace RedisInfra.Backups;

/// <summary>The checks that a source must pass before each copy and each comparison, whether or not its writes are followed.</summary>
internal static class SourceGuards
{
    /// <param name="name">The name of the deployment that the writer is connected to.</param>
    /// <exception cref="BackupException">The source is refused.</exception>
    public static async Task CheckAsync(SourceDeployment source, string name, KeyWriter writer)
    {
        await RefuseOwnNodesAsync(source, name, writer);
        await RefuseMigrationAsync(source);
    }

    /// <summary>Refuses a slot whose keys are on two nodes. A key that moves between the copies of those nodes would be missed.</summary>
    public static async Task RefuseMigrationAsync(SourceDeployment source)
    {
        foreach (var primary in source.Primaries.Where(primary => primary.ServerType == ServerType.Cluster))
        {
            var table = await KeyScan.AskSourceAsync(() => primary.ClusterNodesRawAsync());
            if (Verification.ClusterNode.ParseAll(table ?? "").Any(node => node.GivesUpSlots))
                throw ServerSource.SlotsMoved(source.Settings);
        }
    }

    // Compares run IDs, because a tunnel or another name can lead to the same server. A service may hide them, so addresses count too.
    private static async Task RefuseOwnNodesAsync(SourceDeployment source, string name, KeyWriter writer)
    {
        var own = await Task.WhenAll(writer.Primaries.Select(IdentifyAsync));
        var theirs = await KeyScan.AskSourceAsync(() => Task.WhenAll(source.Primaries.Select(IdentifyAsync)));
        if (own.Intersect(theirs).Any())
            throw new BackupException($"--from: is {name} itself; name another server [import-from-itself]");
        if (own.Concat(theirs).Any(identity => identity.RunId is not null) || source.IsKnownToDiffer)
            return;
        var theirTraits = await KeyScan.AskSourceAsync(() => ReadTraitsAsync(source.Primaries));
        source.IsKnownToDiffer = theirTraits != await ReadTraitsAsync(writer.Primaries);
        if (source.IsKnownToDiffer)
            return;
        var finding = $"reports no run ID, and neither does {name}, so it may be {name} itself";
        source.RequireConsent(new(DataParts.SourceIdentity, finding, $"Make sure that this is not another name of {name}", "[source-unidentified]"));
    }

    /// <summary>Returns facts that two names of one busy server would share.</summary>
    private static async Task<(string Version, bool HasKeys)> ReadTraitsAsync(IEnumerable<IServer> primaries)
    {
        var infos = await Task.WhenAll(primaries.Select(primary => KeyScan.InfoAsync(primary)));
        return (infos[0]["redis_version"], infos.Any(info => info.ParseDatabases().Values.Any(database => database.Number("keys") > 0)));
    }

    private static async Task<(string? RunId, string? Address)> IdentifyAsync(IServer server) =>
        (await KeyScan.InfoAsync(server, "server"))["run_id"] is { Length: > 0 } id
            ? (id, null)
            : (null, EndPointCollection.ToString(server.EndPoint));
}
