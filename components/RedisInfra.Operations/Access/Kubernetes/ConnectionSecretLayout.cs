using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>The name and the marks of the Secrets that hold an application's connection variables.</summary>
internal static class ConnectionSecretLayout
{
    /// <summary>The component label of the Secrets that <see cref="UserSettings.Namespaces"/> delivers.</summary>
    public const string Component = "connection";

    /// <summary>Names the deployment that delivers the Secret, because deployments in other namespaces may have the same name.</summary>
    public const string Annotation = "redisinfra.io/deployment";

    /// <summary>Returns the Secret's name. Each user has its own, so that one does not overwrite another application's login.</summary>
    /// <param name="user">Null for the default user.</param>
    public static string NameOf(string deployment, string? user) => user is null ? $"{deployment}-redis" : $"{deployment}-redis-{AsObjectName(user)}";

    /// <summary>Returns the value of the <see cref="Annotation"/>.</summary>
    public static string MarkOf(string ns, string deployment) => $"{ns}/{deployment}";

    /// <summary>Returns the value of a Secret's <see cref="Annotation"/>, or null if no deployment has delivered it.</summary>
    public static string? MarkIn(JsonObject secret) => secret["metadata"]?["annotations"]?[Annotation]?.ToString();

    public static bool IsDelivered(JsonObject manifest) => LiveObjects.LabelOf(manifest, "component") == Component;

    private static string AsObjectName(string user)
    {
        var name = string.Concat(user.ToLowerInvariant().Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-')).TrimEnd('-');
        return name == user ? name : $"{name}-{Digest.Of(user)[..6]}";
    }
}
