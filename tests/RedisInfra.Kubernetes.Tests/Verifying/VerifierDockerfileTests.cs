namespace RedisInfra.Kubernetes.Tests;

/// <summary>Runs the Dockerfile's build stage on exactly the files that it copies, without its base image.</summary>
public sealed class VerifierDockerfileTests : IDisposable
{
    private readonly string _source = Directory.CreateTempSubdirectory("redisinfra-dockerfile-").FullName;

    public void Dispose() => Directory.Delete(_source, recursive: true);

    [Fact, Runs(Tier.Ci)]
    public async Task The_copied_projects_are_complete_and_need_no_pulumi_package()
    {
        var publish = await CopyAsync();

        var words = publish.Split(' ');
        var properties = words.Where(word => word.StartsWith("-p:", StringComparison.Ordinal));
        await RunAsync($"dotnet restore {words[2]} {string.Join(' ', properties)}");

        var assets = await File.ReadAllTextAsync(Path.Combine(_source, "components/RedisInfra.Verifier/obj/project.assets.json"));
        Assert.Contains("\"RedisInfra.Topology/", assets);
        Assert.DoesNotContain("\"Pulumi", assets);
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_build_stage_produces_a_verifier_that_starts()
    {
        await RunAsync((await CopyAsync()).Replace("-o /app", "-o app", StringComparison.Ordinal));

        Assert.Contains("--drill", await RunAsync("dotnet app/redis-verifier.dll --help"));
    }

    /// <summary>Carries out the stage's COPY instructions, and returns its RUN command.</summary>
    private async Task<string> CopyAsync()
    {
        var lines = await File.ReadAllLinesAsync(Repository.Path("components/RedisInfra.Verification/Dockerfile"));
        var stage = lines.TakeWhile(line => !line.StartsWith("RUN ", StringComparison.Ordinal)).ToList();
        foreach (var words in stage.Select(line => line.Split(' ')).Where(words => words[0] == "COPY"))
        {
            Assert.True(words[^1] == "./" || words.AsSpan()[1..^1].SequenceEqual([words[^1]]), "this test expects files to keep their paths");
            await RunAsync($"tar -C '{Repository.Path("")}' --exclude=bin --exclude=obj -cf - {string.Join(' ', words[1..^1])} | tar -xf -");
        }

        return lines[stage.Count]["RUN ".Length..];
    }

    private async Task<string> RunAsync(string command)
    {
        var environment = new Dictionary<string, string> { ["MSBUILDDISABLENODEREUSE"] = "1", ["UseSharedCompilation"] = "false" };
        var result = await ChildProcess.RunAsync(["sh", "-c", $"cd '{_source}' && {command}"], environment);
        return ChildProcess.AssertSucceeded(result, [command]);
    }
}
