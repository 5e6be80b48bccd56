using RedisInfra.Tests.Pipelines;

namespace RedisInfra.Cli.Tests.Pipelines;

/// <summary>Checks the pipeline files with actionlint and with Microsoft's schema for Azure Pipelines, which check-jsonschema bundles.</summary>
[Runs(Needs.Linux)]
[Runs(Tier.Ci, Needs.Linux, "micromamba")]
public sealed class PipelineSyntaxTests : IDisposable
{
    private static readonly string[] s_packages = ["actionlint=1.7.12", "check-jsonschema=0.35.0"];
    private static readonly string s_prefix = Repository.Path($"artifacts/linters/{string.Join('-', s_packages).Replace('=', '-')}");

    private readonly Scratch _scratch = new();

    [Fact]
    public async Task Actionlint_accepts_the_shipped_workflow_and_those_of_this_repository()
    {
        var run = await LintAsync("actionlint", [Repository.Path(ShippedPipeline.GitHub), .. Directory.GetFiles(Repository.Path(".github/workflows"))]);

        Assert.True(run.ExitCode == 0, run.ToString());
    }

    [Fact]
    public async Task Actionlint_finds_a_job_that_does_not_exist()
    {
        var run = await LintAsync("actionlint", [WriteChangedCopy(ShippedPipeline.GitHub, "needs: dev", "needs: qa")]);

        Assert.Contains("[job-needs]", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_schema_accepts_the_Azure_pipeline()
    {
        var run = await CheckSchemaAsync(Repository.Path(ShippedPipeline.Azure));

        Assert.True(run.ExitCode == 0, run.ToString());
    }

    [Fact]
    public async Task The_schema_finds_an_input_that_a_task_does_not_have()
    {
        var run = await CheckSchemaAsync(WriteChangedCopy(ShippedPipeline.Azure, "targetPath:", "target:"));

        Assert.Contains("Schema validation errors", run.Output, StringComparison.Ordinal);
    }

    public void Dispose() => _scratch.Dispose();

    private static Task<ProcessResult> CheckSchemaAsync(string file) =>
        LintAsync("check-jsonschema", ["--builtin-schema", "vendor.azure-pipelines", "--data-transform", "azure-pipelines", "--regex-variant", "nonunicode", file]);

    private static async Task<ProcessResult> LintAsync(string linter, string[] arguments)
    {
        var installed = Path.Combine(s_prefix, "installed");
        if (!File.Exists(installed))
        {
            string[] options = ["--quiet", "--yes", "--no-pyc", "--override-channels", "--channel", "conda-forge"];
            var install = await ChildProcess.RunAsync(["micromamba", "create", "--prefix", s_prefix, .. options, .. s_packages]);
            Assert.True(install.ExitCode == 0, install.ToString());
            await File.WriteAllTextAsync(installed, "");
        }

        return await ChildProcess.RunAsync([Path.Combine(s_prefix, "bin", linter), .. arguments]);
    }

    private string WriteChangedCopy(string file, string from, string to) =>
        _scratch.Write("changed.yml", Repository.Read(file).Replace(from, to, StringComparison.Ordinal));
}
