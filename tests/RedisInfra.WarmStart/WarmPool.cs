namespace RedisInfra.WarmStart;

/// <summary>The processes that warm.sh keeps for the commands of this process. They end with it.</summary>
public static class WarmPool
{
    private static readonly string s_directory = Create();
    private static readonly string s_script = Path.Combine(AppContext.BaseDirectory, "warm.sh");

    /// <summary>Without this variable, warm.sh starts a new process for the command.</summary>
    public static KeyValuePair<string, string> Variable => new("REDISINFRA_WARM_POOL", s_directory);

    /// <summary>The words that stand in for <c>dotnet</c> before an assembly.</summary>
    public static string[] Dotnet => OperatingSystem.IsLinux() ? ["sh", s_script] : ["dotnet"];

    /// <summary>Writes a program without arguments that runs the assembly through warm.sh, and returns its path.</summary>
    public static string ProgramFor(string assembly)
    {
        if (!OperatingSystem.IsLinux())
            return assembly;

        var program = Path.Combine(s_directory, $"program-{Guid.NewGuid():N}");
        File.WriteAllText(program, $"#!/bin/sh\nexec sh {Quote(s_script)} {Quote(assembly)}\n");
        File.SetUnixFileMode(program, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        return program;
    }

    private static string Quote(string path) => $"'{path.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    private static string Create()
    {
        var directory = Directory.CreateTempSubdirectory("warm-").FullName;
        File.WriteAllText(Path.Combine(directory, "owner"), FormattableString.Invariant($"{Environment.ProcessId}\n"));
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(directory, recursive: true);
        return directory;
    }
}
