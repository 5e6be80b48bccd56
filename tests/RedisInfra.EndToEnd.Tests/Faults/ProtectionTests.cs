namespace RedisInfra.EndToEnd.Tests;

/// <summary>Nodes whose monitor loops and supervisors have stopped.</summary>
public sealed class ProtectionTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Status_and_verify_report_missing_protection_and_the_update_restores_it_without_a_restart()
    {
        await using var project = new TestProject(LocalStacks.Standalone);
        await project.Up();
        var servers = project.ServerIds();

        await Host.Signal("KILL", project.ScriptIds("supervise"));
        await UntilFails(project, "status", "[protection-unsupervised]");
        await Host.Signal("STOP", project.ScriptIds("monitor-server"));
        await UntilFails(project, "status", "[protection-stopped]");
        await UntilFails(project, "verify", "[protection-stopped]");

        await project.Up();
        await project.Succeeds("status");
        await project.Succeeds("preview", "--detailed-exitcode");
        Assert.Equal(servers, project.ServerIds());
    }

    // A loop counts as stopped only after 15 s of silence, and each attempt costs a second of CPU time.
    private static Task UntilFails(TestProject project, string command, string code) => Eventually.PollAsync(
        async () => await project.Run(command) is { ExitCode: 1 } run && run.ToString().Contains(code, StringComparison.Ordinal),
        timeout: TimeSpan.FromSeconds(90),
        interval: TimeSpan.FromSeconds(4),
        () => Task.FromResult($"`{command}` never failed with {code}"));
}
