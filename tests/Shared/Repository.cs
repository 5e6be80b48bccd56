using System.Runtime.CompilerServices;

namespace RedisInfra.Tests;

/// <summary>Finds files in the source repository.</summary>
internal static class Repository
{
    public static string Path(string name, [CallerFilePath] string caller = "")
    {
        var directory = new DirectoryInfo(System.IO.Path.GetDirectoryName(caller)!);
        while (!File.Exists(System.IO.Path.Combine(directory.FullName, "RedisInfra.sln")))
            directory = directory.Parent!;
        return System.IO.Path.Combine(directory.FullName, name);
    }

    public static string Read(string name) => File.ReadAllText(Path(name));
}
