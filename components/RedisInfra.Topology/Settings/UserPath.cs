namespace RedisInfra.Topology;

/// <summary>Resolves the paths that users type. No shell expands <c>~</c> in a stack file, in <c>--option=~/file</c>, or on Windows.</summary>
internal static class UserPath
{
    private static string Home => Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);

    /// <summary>Replaces a first folder <c>~</c> with the home folder.</summary>
    public static string ExpandHome(string path) => StartsAtHome(path) ? Path.Join(Home, path[1..].TrimStart('/', '\\')) : path;

    /// <summary>Like <see cref="ExpandHome"/> for a directory of nodes or backups, unless it <see cref="IsInTildeFolder"/>.</summary>
    /// <param name="root">The directory at which a relative path starts.</param>
    public static string ExpandHomeOfData(string path, string root) => IsInTildeFolder(path, root) ? path : ExpandHome(path);

    /// <summary>Returns whether the directory exists under a folder that is named <c>~</c>, where releases before 0.14.0 created it.</summary>
    public static bool IsInTildeFolder(string path, string root) => StartsAtHome(path) && Directory.Exists(Path.Combine(root, path));

    // A stack file is shared between systems, so either separator counts on all of them.
    private static bool StartsAtHome(string path) => path is "~" or ['~', '/' or '\\', ..];
}
