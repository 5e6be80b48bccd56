using RedisInfra.Tests.Pipelines;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>The launchers of a checkout on Windows, under Wine's cmd, and on macOS, which a double of uname claims. A double of dotnet prints its arguments.</summary>
public sealed class LauncherTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("redisinfra launcher ").FullName;

    public LauncherTests()
    {
        foreach (var file in new[] { "redisinfra", "redisinfra.cmd", "Pulumi.local.yaml" })
            File.Copy(Repository.Path(file), Path.Combine(_root, file));
        Directory.CreateDirectory(Tools);
    }

    private string Tools => Path.Combine(_root, "tools");

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact, Runs(Tier.Ci, Needs.Redis, "wine")]
    public async Task On_Windows_it_refuses_local_before_the_build_and_runs_another_stack()
    {
        await File.WriteAllTextAsync(Path.Combine(Tools, "dotnet.cmd"), "@echo dotnet %*\r\n@if \"%~1\"==\"publish\" exit /b 0\r\n@exit /b 3\r\n");
        var wine = new WineCli(_root) { Environment = { ["WINEPATH"] = WineCli.WindowsPathOf(Tools) } };

        AssertRefusedBeforeTheBuild(await wine.TryProgramAsync("cmd", "/c", "redisinfra.cmd", "up"));

        var dev = await wine.TryProgramAsync("cmd", "/c", "redisinfra.cmd", "up", "--stack", "dev");
        Assert.Contains("dotnet publish", dev.Error);
        Assert.Contains($"dotnet \"{WineCli.WindowsPathOf(_root)}\\artifacts\\command\\redisinfra.dll\" up --stack dev", dev.Output);
        Assert.Equal(3, dev.ExitCode);
    }

    [Fact]
    public async Task On_macOS_it_refuses_local_before_the_build_and_runs_another_stack()
    {
        PipelineRunner.WriteScript(Path.Combine(Tools, "uname"), "echo Darwin");
        PipelineRunner.WriteScript(Path.Combine(Tools, "dotnet"), "echo dotnet \"$@\"");
        Directory.CreateDirectory(Path.Combine(_root, "build"));
        foreach (var script in new[] { "packages", "cli" })
            PipelineRunner.WriteScript(Path.Combine(_root, "build", $"{script}.sh"), "echo building");
        var path = new Dictionary<string, string> { ["PATH"] = $"{Tools}:{Environment.GetEnvironmentVariable("PATH")}" };

        AssertRefusedBeforeTheBuild(await ChildProcess.RunAsync(["sh", "redisinfra", "up"], path, directory: _root));

        var dev = await ChildProcess.RunAsync(["sh", "redisinfra", "up", "--stack", "dev"], path, directory: _root);
        Assert.Contains("redisinfra.dll up --stack dev", dev.Output);
    }

    private static void AssertRefusedBeforeTheBuild(ProcessResult result)
    {
        Assert.All(["[local-needs-linux]", "redisinfra up --stack dev"], part => Assert.Contains(part, result.Error));
        Assert.DoesNotContain("building", result.Error);
        Assert.Equal(2, result.ExitCode);
    }
}
