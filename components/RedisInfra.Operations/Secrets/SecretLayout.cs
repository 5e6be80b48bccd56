using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The keys and the annotation of a deployment's Kubernetes Secrets. pod.sh and push.sh use the same keys.</summary>
internal static class SecretLayout
{
    /// <summary>The key of the default user's password.</summary>
    public const string PasswordKey = "redis-password";

    /// <summary>The key that lists the hashes of all passwords that the nodes accept, one line per user.</summary>
    public const string AcceptedKey = "accepted";

    /// <summary>The name of the CA in the generations annotation.</summary>
    public const string Authority = "authority";

    private const string GenerationsAnnotation = "redisinfra.io/generations";

    public static string PasswordKeyOf(string user) => $"{PasswordKey}-{AclUsers.FileNameOf(user)}";

    /// <summary>Returns the name of the file in which a pod finds an application's password.</summary>
    public static string MountedNameOf(string user) => user == AclUsers.Application ? user : PasswordKeyOf(user);

    /// <summary>Returns the annotation that says how often each secret was rotated. Empty if none was.</summary>
    public static ImmutableSortedDictionary<string, string> Annotate(IEnumerable<KeyValuePair<string, int>> generations)
    {
        var rotated = generations.Where(entry => entry.Value > 0)
            .Select(entry => string.Create(CultureInfo.InvariantCulture, $"{entry.Key}={entry.Value}"));
        var annotations = ImmutableSortedDictionary<string, string>.Empty;
        return string.Join(' ', rotated) is { Length: > 0 } text ? annotations.Add(GenerationsAnnotation, text) : annotations;
    }

    /// <summary>Returns a generation from a Secret's annotation, or null if the annotation does not list the name.</summary>
    public static int? GenerationIn(JsonObject? secret, string name)
    {
        var annotation = secret?["metadata"]?["annotations"]?[GenerationsAnnotation]?.ToString();
        var entry = annotation?.Split(' ').FirstOrDefault(word => word.StartsWith($"{name}=", StringComparison.Ordinal));
        if (entry is null)
            return null;
        return int.TryParse(entry.AsSpan(name.Length + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var generation) ? generation : null;
    }

    /// <summary>Returns a copy of a live Secret with only its name, its generations and its contents.</summary>
    public static JsonNode Essentials(JsonObject secret) => new JsonObject
    {
        ["metadata"] = new JsonObject
        {
            ["name"] = LiveObjects.NameOf(secret),
            ["annotations"] = new JsonObject { [GenerationsAnnotation] = secret["metadata"]!["annotations"]?[GenerationsAnnotation]?.DeepClone() },
        },
        ["data"] = secret["data"]?.DeepClone(),
    };

    /// <summary>Infers the deployed generation of a Secret that lacks the annotation.</summary>
    /// <param name="planned">The generation in the settings.</param>
    /// <param name="plannedIndex">Where the Secret lists the planned password or CA: 0 as the current, 1 as the next, 2 as the previous one.</param>
    public static int InferGeneration(int planned, int plannedIndex) => plannedIndex switch
    {
        1 => planned - 1,
        2 => planned + 1,
        _ => planned,
    };
}
