namespace RedisInfra.Topology;

/// <summary>Compares stack file paths, such as <c>platform.sidecars[0].image</c>.</summary>
internal static class SettingPaths
{
    /// <summary>Returns whether a path is the other one or leads through it. <c>platform.imagePullSecrets</c> is not under <c>platform.image</c>.</summary>
    public static bool IsAtOrUnder(string path, string other) =>
        path.StartsWith(other, StringComparison.Ordinal) && (path.Length == other.Length || path[other.Length] is '.' or '[');
}
