using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Engine.Core;
using RedisInfra.Engine.Manifests;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Compares what the stack file renders with the objects in the cluster.</summary>
internal static class StackManifests
{
    /// <summary>Returns the manifests of one deployment.</summary>
    public static ImmutableArray<JsonObject> Of(IEnumerable<RecordedResource> resources, string deployment) =>
        [.. KubernetesWriter.ManifestsOf(resources).Where(manifest => LiveObjects.LabelOf(manifest, "instance") == deployment)];

    /// <inheritdoc cref="UnappliedChanges.RefuseAsync"/>
    public static async Task RefuseDifferencesAsync(EngineSession session, DeployedStack stack, string why, CancellationToken stop)
    {
        var differencesByDeployment = await CompareAsync(session, stack.Deployments, stop);
        if (differencesByDeployment.Values.SelectMany(differences => differences).FirstOrDefault() is { } first)
            throw CommandException.Failed("changes-not-applied", $"the cluster differs from the stack file ({first.Text}){why}: run `{stack.UpCommand}` first");
        foreach (var deployment in stack.Deployments)
            await NodeMaintenance.Of(deployment, session.Time).RequireSteadyAsync(stop);
    }

    /// <summary>Returns the differences of each deployment that is on Kubernetes, by name.</summary>
    public static async Task<Dictionary<string, IReadOnlyList<ObjectDifference>>> CompareAsync(EngineSession session, IEnumerable<RunningDeployment> deployments, CancellationToken stop)
    {
        var accesses = deployments.Select(PlatformAccess.Of).OfType<KubernetesAccess>().ToList();
        session.Servers = await ClusterServers.ReadAsync(accesses);
        session.ReadSettings().File.Export();
        using var engine = session.CreateEngine();
        var resources = await engine.RecordAsync(session.Run, store: null, ManifestWriters.All);
        var differences = new Dictionary<string, IReadOnlyList<ObjectDifference>>(StringComparer.Ordinal);
        foreach (var access in accesses)
        {
            var byIsDelivered = Of(resources, access.Name).ToLookup(ConnectionSecretLayout.IsDelivered);
            var ofSecrets = await Task.WhenAll(byIsDelivered[true].Select(secret => CompareIfAllowedAsync(session, access, secret, stop)));
            differences[access.Name] = [.. await ObjectComparer.CompareAsync(access, byIsDelivered[false], stop), .. ofSecrets.SelectMany(found => found)];
        }

        return differences;
    }

    // An operator's rights may end at the deployment's namespace.
    private static async Task<IReadOnlyList<ObjectDifference>> CompareIfAllowedAsync(
        EngineSession session, KubernetesAccess access, JsonObject secret, CancellationToken stop)
    {
        try
        {
            return await ObjectComparer.CompareAsync(access, [secret], stop);
        }
        catch (CommandException e) when (e.Code == ClusterErrors.Forbidden)
        {
            session.Warn($"{access.Name}: {LiveObjects.Describe(secret)} is not compared: {e.Message} [{e.Code}]");
            return [];
        }
    }
}
