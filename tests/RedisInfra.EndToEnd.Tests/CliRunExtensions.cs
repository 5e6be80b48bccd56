using System.Text.Json.Nodes;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Runs the CLI in a project directory and reads or asserts the outcome. A failed assertion shows the CLI's output.</summary>
internal static class CliRunExtensions
{
    public static async Task<ProcessResult> Succeeds(this TestProject project, params string[] arguments)
    {
        var run = await project.Run(arguments);
        Assert.True(run.ExitCode == 0, run.ToString());
        return run;
    }

    /// <summary>Applies the stack file without drills.</summary>
    public static Task Up(this TestProject project) => project.Succeeds("up", "--skip-drills");

    /// <summary>Starts a command and kills it after that time, unless it has exited.</summary>
    public static async Task KilledAfter(this TestProject project, TimeSpan delay, params string[] arguments)
    {
        using var run = project.Start(arguments);
        _ = run.StandardOutput.ReadToEndAsync();
        _ = run.StandardError.ReadToEndAsync();
        try
        {
            await run.WaitForExitAsync(new CancellationTokenSource(delay).Token);
        }
        catch (OperationCanceledException)
        {
            run.Kill();
            await run.WaitForExitAsync();
        }
    }

    /// <summary>Waits until no process is left. A node's monitor loop may take a second to notice that its server has exited.</summary>
    public static Task LeavesNoProcess(this TestProject project) => Eventually.TrueAsync(() => project.Processes().Count == 0);

    /// <summary>Lists the kinds of operation, such as "update", that a run with <c>--json</c> reported.</summary>
    public static IEnumerable<string> Operations(this ProcessResult run) =>
        JsonNode.Parse(run.Output)!["operations"]!.AsArray().Select(o => (string)o!["operation"]!);

    /// <summary>Lists the nodes that a preview with <c>--json</c> expects to restart.</summary>
    public static IEnumerable<string> RestartingNodes(this ProcessResult preview) =>
        from deployment in JsonNode.Parse(preview.Output)!["deployments"]!.AsArray()
        from node in deployment["nodes"]!.AsArray()
        where (string?)node["fate"] is "restarts"
        select (string)node["name"]!;
}
