namespace RedisInfra.Tests;

/// <summary>Finds the programs that tests need.</summary>
internal static class Programs
{
    /// <summary>Returns a program's path, or null if it is not installed.</summary>
    public static string? Find(string name)
    {
        var directories = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        return directories.Select(directory => Path.Combine(directory, OperatingSystem.IsWindows() ? $"{name}.exe" : name)).FirstOrDefault(File.Exists);
    }
}
