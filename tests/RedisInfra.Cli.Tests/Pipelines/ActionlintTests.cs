using System.Diagnostics;

namespace RedisInfra.Cli.Tests.Pipelines;

/// <summary>Runs actionlint on the workflow that teams copy and on this repository's own workflows.</summary>
public sealed class ActionlintTests
{
    private const string Actionlint = "actionlint@2.0.6";

    private const string Judge = """
        require(process.argv[2]).createLinter().then(lint => {
          const found = lint(require("fs").readFileSync(process.argv[3], "utf8"), process.argv[3]);
          found.forEach(f => console.log(`${f.line}: ${f.message}`));
        });
        """;

    [NpmFact(Actionlint)]
    public async Task It_finds_nothing_wrong() => Assert.Equal("", await Judged(Repository.Read("pipelines/github.yml")));

    [NpmFact(Actionlint)]
    public async Task It_accepts_the_workflows_of_this_repository()
    {
        var workflows = Directory.GetFiles(Repository.Path(".github/workflows"));

        Assert.NotEmpty(workflows);
        foreach (var workflow in workflows)
            Assert.Equal((workflow, ""), (workflow, await Judged(await File.ReadAllTextAsync(workflow))));
    }

    [NpmFact(Actionlint)]
    public async Task It_would_find_a_mistake()
    {
        var text = Repository.Read("pipelines/github.yml");
        Assert.Contains("needs", await Judged(text.Replace("needs: dev", "needs: staging", StringComparison.Ordinal)), StringComparison.Ordinal);
    }

    private static async Task<string> Judged(string workflow)
    {
        var modules = await Npm.GetAsync(Actionlint);
        using var scratch = new Scratch();
        scratch.Write("judge.cjs", Judge);
        scratch.Write("workflow.yml", workflow);
        using var node = Process.Start(new ProcessStartInfo("node", [scratch["judge.cjs"], Path.Combine(modules, "actionlint"), scratch["workflow.yml"]])
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
        var output = await node.StandardOutput.ReadToEndAsync();
        await node.WaitForExitAsync();
        Assert.Equal(0, node.ExitCode);
        return output;
    }
}
