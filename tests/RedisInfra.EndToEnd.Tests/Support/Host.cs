namespace RedisInfra.EndToEnd.Tests;

/// <summary>Runs programs on the test machine.</summary>
internal static class Host
{
    /// <summary>Runs a program and returns its exit code.</summary>
    public static async Task<int> Run(string program, params string[] arguments) => (await ChildProcess.RunAsync([program, .. arguments])).ExitCode;

    /// <summary>Sends a signal to the processes that still exist.</summary>
    public static Task Signal(string signal, IReadOnlyList<int> processes)
    {
        Assert.NotEmpty(processes);
        return Run("sh", "-c", $"kill -{signal} {string.Join(' ', processes)}");
    }

    /// <summary>Runs one of a node's control commands from the outputs, such as <c>crash</c>.</summary>
    public static async Task Control(TestProject project, string deployment, int node, string control)
    {
        var command = (string)(await project.Outputs())["deployments"]![deployment]!["nodes"]![node]!["control"]![control]!;
        Assert.Equal(0, await Run("sh", "-c", command));
    }
}
