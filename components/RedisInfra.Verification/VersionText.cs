namespace RedisInfra.Verification;

/// <summary>Reads a version as Kubernetes and Pulumi print it.</summary>
internal static class VersionText
{
    /// <summary>Returns the number in a text such as <c>v1.34.2-gke.1</c>, or null if it has none.</summary>
    public static Version? Parse(string? text) => Version.TryParse(text?.TrimStart('v').Split('-', '+')[0], out var version) ? version : null;
}
