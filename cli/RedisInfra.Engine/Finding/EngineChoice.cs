using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Determines from the stack file and the nodes which engine a stack belongs to, without the Pulumi CLI and without a passphrase.</summary>
/// <remarks>A stack file that can't be read is ignored here. The command that needs the file reports the error.</remarks>
internal static class EngineChoice
{
    /// <summary>Whether the stack uses a feature that the embedded engine lacks.</summary>
    /// <param name="reason">Names that feature, worded to follow "because".</param>
    public static bool RequiresPulumi(StackSession session, [NotNullWhen(true)] out string? reason)
    {
        reason = Inspect(session, yaml => PulumiOnlyFeatures(session, yaml).FirstOrDefault());
        return reason is not null;
    }

    public static bool UsesKubernetes(StackSession session)
    {
        var platforms = Inspect(session, yaml => PlatformsOf(session.ReadWithoutSecrets(yaml)).ToList());
        return platforms is not null && platforms.Exists(platform => platform.LookupNamespace is not null);
    }

    /// <summary>Whether the stack file has an AKS cluster that the stack creates.</summary>
    public static bool CreatesAksCluster(StackSession session)
    {
        var aks = Inspect(session, yaml => JsonNode.Parse(session.ReadWithoutSecrets(yaml).Values.GetValueOrDefault("redisinfra:cluster", "{}"))?["aks"] as JsonObject);
        return aks is not null && !string.Equals(aks["existing"]?.ToString(), "true", StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Whether Pulumi created the nodes of a deployment on <c>local</c> or Docker.</summary>
    public static bool HasNodesOfPulumi(StackSession session)
    {
        var ownershipErrors = Inspect(session, yaml =>
        {
            var file = session.ReadWithoutSecrets(yaml);
            var config = session.Services.Definition.ReadDeployed(file.Values, session.Project.Directory, session.Stack);
            return StackRules.OwnedByPulumi(config.Deployments).ToList();
        });
        return ownershipErrors is { Count: > 0 };
    }

    public static bool BelongsToPulumi(StackSession session) => RequiresPulumi(session, out _) || HasNodesOfPulumi(session);

    /// <summary>
    /// Like <see cref="BelongsToPulumi"/>, but also true if the file has a key that <c>pulumi stack init</c> writes.
    /// That is only a hint, because <c>redisinfra config set --secret</c> writes a salt too.
    /// </summary>
    public static bool MayBelongToPulumi(StackSession session) =>
        Inspect(session, yaml => yaml["encryptionsalt"] ?? yaml["secretsprovider"]) is not null || BelongsToPulumi(session);

    /// <summary>Whether there is a stack file that defines deployments, or that may define them but can't be read here.</summary>
    public static bool ConfiguresDeployments(StackSession session)
    {
        if (!File.Exists(session.Project.StackFile(session.Stack)))
            return false;
        var file = Inspect(session, session.ReadWithoutSecrets);
        return file is null || file.Values.ContainsKey("redisinfra:deployments");
    }

    private static IEnumerable<string> PulumiOnlyFeatures(StackSession session, JsonObject yaml)
    {
        if (yaml["environment"] is not null)
        {
            yield return "it imports a Pulumi ESC environment";
            yield break; // only Pulumi can read the rest of such a file
        }

        var file = session.ReadWithoutSecrets(yaml);
        if (!file.SecretKeys.IsEmpty && yaml["secretsprovider"]?.ToString() is { Length: > 0 } and not "passphrase")
            yield return "its secrets are encrypted by a provider that only Pulumi can read";
        foreach (var platform in PlatformsOf(file))
        {
            if (platform.NeedsPulumi)
                yield return $"it uses platform `{platform.Kind}`";
        }
    }

    // Reads only the kinds, so that an update by the embedded engine does not validate the whole file twice.
    private static IEnumerable<RedisPlatform> PlatformsOf(StackFile file)
    {
        JsonObject Section(string key) => JsonNode.Parse(file.Values.GetValueOrDefault($"redisinfra:{key}", "{}")) as JsonObject ?? [];
        static string? KindOf(JsonNode? settings) => KindShorthand.PlatformSetting(settings, KindShorthand.Kind);

        var defaultKind = KindOf(Section("defaults"));
        var kinds = Section("deployments").Select(d => KindOf(d.Value) ?? defaultKind).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return Platforms.All.Where(platform => kinds.Contains(platform.Kind));
    }

    /// <summary>Applies a function to the parsed stack file. Returns null if the file is missing or invalid.</summary>
    private static T? Inspect<T>(StackSession session, Func<JsonObject, T?> read)
        where T : class
    {
        var path = session.Project.StackFile(session.Stack);
        try
        {
            return File.Exists(path) ? read(YamlFile.Read(path)) : null;
        }
        catch (Exception e) when (e is CommandException or SettingsException or JsonException or ArgumentException or InvalidOperationException)
        {
            return null;
        }
    }
}
