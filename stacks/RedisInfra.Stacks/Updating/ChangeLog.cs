using System.Globalization;
using Pulumi;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>Prints which settings an update changes and which data is at stake. Pulumi's own diff shows only hashes and secrets.</summary>
internal static class ChangeLog
{
    private const string Mask = "[secret]";

    /// <returns>The previous update, once everything is printed.</returns>
    public static async Task<PreviousUpdate> WriteAsync(StackConfig config, Task<PreviousUpdate> reading)
    {
        var previous = await reading;
        foreach (var running in previous.Deployments)
        {
            var next = config.Deployments.FirstOrDefault(d => d.Name == running.Name);
            if (next is null)
            {
                Log.Warn($"{running.Name}: the deployment is removed. {await FateOfDataAsync(running)}");
                continue;
            }

            foreach (var line in ChangedSettings(next, previous))
            {
                Log.Info($"{running.Name}: {line}");
            }

            await WriteRemovedNodesAsync(running, next);
        }

        return previous;
    }

    private static IEnumerable<string> ChangedSettings(DeploymentConfig next, PreviousUpdate previous)
    {
        if (!previous.Settings.TryGetValue(next.Name, out var before))
        {
            yield break;
        }

        var (wasSecret, isSecret) = (previous.Records.GetValueOrDefault(next.Name)?.SecretSettings, next.SecretSettings());
        foreach (var path in before.Keys.Union(next.Written.Keys, StringComparer.Ordinal).Order(StringComparer.Ordinal))
        {
            var (from, to) = (before.GetValueOrDefault(path), next.Written.GetValueOrDefault(path)?.Value);
            if (from != to)
            {
                yield return $"{path}: {Show(from, wasSecret?.Contains(path, StringComparer.Ordinal) ?? true)} → {Show(to, isSecret.Contains(path, StringComparer.Ordinal))}";
            }
        }
    }

    private static string Show(string? value, bool isSecret) => value switch
    {
        null => "default",
        _ when isSecret => Mask,
        _ => value,
    };

    private static async Task WriteRemovedNodesAsync(RunningDeployment running, DeploymentConfig next)
    {
        var isSamePlatform = running.Platform == next.Platform.Kind;
        if (isSamePlatform && running.Service is not null)
        {
            return; // the Azure platforms guard their own replacements
        }

        var planned = isSamePlatform ? next.Plan().Nodes.Select(n => n.Name).ToHashSet(StringComparer.Ordinal) : [];
        var removed = running.Nodes.Select(n => n.Name).Where(name => !planned.Contains(name)).ToList();
        if (!running.DataNodes.Any(n => planned.Contains(n.Name)))
        {
            Log.Warn($"{running.Name}: all data nodes are replaced, and the new nodes start empty. {await FateOfDataAsync(running)}");
        }
        else if (removed.Count > 0)
        {
            Log.Info($"{running.Name}: removing {string.Join(", ", removed)}. The remaining nodes keep all data. [nodes-removed]");
        }
    }

    private static async Task<string> FateOfDataAsync(RunningDeployment running)
    {
        var census = await new Verifier(TimeProvider.System).CountAsync(running, settles: false, CancellationToken.None);
        var data = census is { Shards.IsEmpty: false } ? string.Create(CultureInfo.InvariantCulture, $"Its data ({census.Keys:#,0} keys)") : "Its data";
        return StackPreflight.RetainsData(running.Platform)
            ? $"{data} stays in its volumes, but is no longer served. [data-retained]"
            : $"{data} is deleted. [data-deleted]";
    }
}
