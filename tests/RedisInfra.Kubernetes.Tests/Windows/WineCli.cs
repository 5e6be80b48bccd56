namespace RedisInfra.Kubernetes.Tests;

/// <summary>Runs the Windows build of the CLI, which build/windows.sh makes, under Wine.</summary>
internal sealed class WineCli(string directory)
{
    /// <summary>Wine adds the directories in <c>WINEPATH</c> to the Windows PATH.</summary>
    public Dictionary<string, string> Environment { get; } = new(StringComparer.Ordinal)
    {
        ["WINEPREFIX"] = Repository.Path("artifacts/windows/prefix"),
        ["WINEDEBUG"] = "-all",
        // With this protection, the runtime crashes under Wine 8 when it frees generated code.
        ["DOTNET_EnableWriteXorExecute"] = "0",
        ["GITHUB_ACTIONS"] = "",
        ["KUBECONFIG"] = "",
    };

    public static string WindowsPathOf(string path) => $"Z:{path.Replace('/', '\\')}";

    public Task<ProcessResult> TryAsync(params string[] arguments) => TryProgramAsync([Repository.Path("artifacts/windows/cli/redisinfra.exe"), .. arguments]);

    public Task<ProcessResult> TryProgramAsync(params string[] command) => ChildProcess.RunAsync(["wine", .. command], Environment, directory: directory);

    /// <summary>Fails the test unless the command succeeds, and returns its output.</summary>
    public async Task<string> RunAsync(params string[] arguments) => ChildProcess.AssertSucceeded(await TryAsync(arguments), arguments);
}
