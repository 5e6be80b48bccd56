namespace RedisInfra.EndToEnd.Tests;

/// <summary>The first steps of a new user, who has only an empty directory and the CLI.</summary>
public sealed class FirstStepsTests
{
    [Fact, Runs(Needs.Redis)]
    public async Task A_first_stack_is_written_changed_deployed_and_reached_with_its_printed_outputs()
    {
        await using var project = new TestProject(LocalStacks.FourTopologies) { AlwaysStartsProcess = true };
        foreach (var file in Directory.EnumerateFiles(project.Root))
            File.Delete(file);

        await project.Succeeds("init", "--topology", "standalone");
        await project.Succeeds("config", "set", "deployments.redis.networking.port", "12360");
        await project.Succeeds("config", "set", "deployments.redis.platform.directory", "nodes");
        await project.Succeeds("up");

        Assert.Equal(2, (await project.Run("outputs", "--format", "env")).ExitCode);
        var variables = (await project.Run("outputs", "--format", "env", "--show-secrets")).Output;
        var script = $"{variables}REDISCLI_AUTH=$REDIS_PASSWORD exec redis-cli -h \"$REDIS_HOST\" -p \"$REDIS_PORT\" ping";
        var application = await ChildProcess.RunAsync(["sh", "-c", script]);
        Assert.Equal("PONG\n", application.Output);

        await project.Succeeds("backup", "--to", ".");
        var staged = await ChildProcess.RunAsync(["sh", "-c", "git init -q && git add -A && git ls-files"], directory: project.Root);
        Assert.Equal("Pulumi.local.yaml\nPulumi.yaml\nredisinfra.schema.json\n", staged.Output);
    }
}
