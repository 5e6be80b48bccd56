using System.Collections.Immutable;
using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components.Kubernetes;

/// <summary>
/// Remembers the fields that admission has changed. The provider compares the inputs with the API server's last answer, so it
/// would write those objects in every update, and replace the Jobs.
/// </summary>
internal static class AdmissionLog
{
    /// <summary>Returns the paths for <c>ignoreChanges</c>. There are none if the update may ask for other values.</summary>
    public static ImmutableArray<string> PathsToIgnore(DeploymentUpdate update, PlannedObject planned) =>
        update.RepeatsLastUpdate && update.Previous!.Record.ChangedByAdmission is { } recorded ? recorded.GetValueOrDefault(planned.Key, []) : [];

    /// <summary>Waits until all objects are applied, stores the changed fields in the update, and reports new ones.</summary>
    public static async Task RecordAsync(DeploymentUpdate update, IEnumerable<PlannedObject> objects)
    {
        var compared = await Task.WhenAll(objects.Select(async planned => (Planned: planned, Changes: await CompareAsync(planned))));
        var changed = compared.Where(each => each.Changes.Count > 0 && !update.IsPartial).ToList();
        update.ChangedByAdmission = changed.ToImmutableSortedDictionary(
            each => each.Planned.Key, each => each.Changes.Select(change => change.Path).ToImmutableArray(), StringComparer.Ordinal);

        var news = from each in changed
                   from change in each.Changes
                   where !PathsToIgnore(update, each.Planned).Contains(change.Path, StringComparer.Ordinal)
                   select $"\n  {each.Planned.Key}: {change.Text}";
        if (string.Concat(news) is { Length: > 0 } lines)
        {
            var message = $"{update.Name}: the cluster's admission changed these fields, and they keep its values [changed-by-admission]{lines}";
            Log.Warn(SecretTexts.Hide(message));
        }
    }

    // A resource's outputs are the API server's answer.
    private static async Task<List<AdmissionChange>> CompareAsync(PlannedObject planned)
    {
        var urn = await OutputUtilities.GetValueAsync(planned.Resource.Urn);
        var resource = await EngineQueries.ReadResourceAsync(Deployment.Instance, urn);
        var stored = await InputReader.ToJsonAsync(resource.GetValueOrDefault("state"));
        return stored?["metadata"] is null ? [] : [.. AdmissionChange.Between(await planned.ReadManifestAsync(), stored.AsObject())];
    }
}
