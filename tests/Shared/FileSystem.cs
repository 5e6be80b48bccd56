namespace RedisInfra.Tests;

/// <summary>Paths that are absolute on every operating system.</summary>
internal static class FileSystem
{
    /// <summary>The root directory. Windows does not accept <c>/</c> as an absolute path.</summary>
    public static string Root { get; } = Path.GetFullPath("/");
}
