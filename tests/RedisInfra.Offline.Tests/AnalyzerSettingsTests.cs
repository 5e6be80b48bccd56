namespace RedisInfra.Offline.Tests;

/// <summary>The build that <c>pulumi up</c> starts runs no analyzers, and cannot make a later build skip them.</summary>
[Runs(Needs.Linux)] // it starts the build through env
public sealed class AnalyzerSettingsTests : IDisposable
{
    private readonly DirectoryInfo _project = Directory.CreateTempSubdirectory("redisinfra-analyzers-");

    [Fact, Runs(Tier.Thorough)]
    public async Task A_build_with_analyzers_finds_what_the_plain_build_before_it_let_pass()
    {
        await File.WriteAllTextAsync(Path.Combine(_project.FullName, "Directory.Build.props"), $"""<Project><Import Project="{Repository.Path("Directory.Build.props")}" /></Project>""");
        await File.WriteAllTextAsync(Path.Combine(_project.FullName, "Sample.csproj"), """<Project Sdk="Microsoft.NET.Sdk" />""");
        await File.WriteAllTextAsync(Path.Combine(_project.FullName, "Sample.cs"), "public sealed class OutsideAnyNamespace;");

        var plain = await BuildAsync("-u", "RunAnalyzers");
        Assert.True(plain.ExitCode == 0, plain.ToString());
        Assert.Contains("error CA1050", (await BuildAsync("RunAnalyzers=true")).Output, StringComparison.Ordinal);
    }

    public void Dispose() => _project.Delete(recursive: true);

    private Task<ProcessResult> BuildAsync(params string[] environment) =>
        ChildProcess.RunAsync(["env", .. environment, "dotnet", "build", _project.FullName, "--nologo", "-nodeReuse:false"]);
}
