using RedisInfra.Tests.Pipelines;

namespace RedisInfra.Kubernetes.Tests.Pipelines;

/// <summary>A repository with the shipped stack files, set up as docs/how-to/pipelines.md describes, with directories as the state backends.</summary>
internal sealed class PipelineProject : IDisposable
{
    private static readonly string[] s_stacks = ["dev", "staging", "prod"];

    private readonly string _directory = Directory.CreateTempSubdirectory("redisinfra-pipeline-").FullName;
    private readonly TestCluster _cluster;

    private PipelineProject(TestCluster cluster)
    {
        _cluster = cluster;
        var variables = PulumiStack.VariablesFor(Path.Combine(_directory, "pulumi-home")).Select(v => $"{v.Key}={v.Value}");
        Runner = new(_directory, SecretsOf) { Wrapper = ["env", .. variables, "sh", Repository.Path("build/pulumi.sh")] };
    }

    public PipelineRunner Runner { get; }

    /// <summary>The text of all comments on the pull request.</summary>
    public string Comments => File.ReadAllText(CommentsFile);

    private string CommentsFile => Path.Combine(_directory, "comments.md");

    public static async Task<PipelineProject> CreateAsync(TestCluster cluster)
    {
        var project = new PipelineProject(cluster);
        await project.SetUpAsync();
        return project;
    }

    /// <summary>Replaces a text that the stack file must contain.</summary>
    public void Edit(string stack, string from, string to)
    {
        var text = File.ReadAllText(FileOf(stack));
        Assert.Contains(from, text, StringComparison.Ordinal);
        File.WriteAllText(FileOf(stack), text.Replace(from, to, StringComparison.Ordinal));
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private async Task SetUpAsync()
    {
        await File.WriteAllTextAsync(Path.Combine(Runner.Origin, "Pulumi.yaml"), PulumiStack.ProjectFile());
        PipelineRunner.WriteScript(Path.Combine(Runner.Origin, "redisinfra"), $"exec dotnet '{TestProject.DefaultCli}' \"$@\"");
        PipelineRunner.WriteScript(Path.Combine(Runner.Tools, "az"), ":");
        PipelineRunner.WriteScript(Path.Combine(Runner.Tools, "gh"), $"cat preview.md >>'{CommentsFile}'");
        foreach (var stack in s_stacks.Append("review"))
            File.Copy(Repository.Path($"Pulumi.{stack}.yaml"), FileOf(stack));

        // On the test cluster, the default images' names stand for the test images.
        foreach (var stack in (string[])["dev", "review"])
            Edit(stack, "{ kind: docker }", $"{{ kind: docker, image: {TestImage.Name} }}");
        var prod = ShippedProd.WithoutBackups(await File.ReadAllTextAsync(FileOf("prod")));
        await File.WriteAllTextAsync(FileOf("prod"), prod);
        var aksSection = prod[prod.IndexOf("    aks:", StringComparison.Ordinal)..prod.IndexOf("  redisinfra:defaults:", StringComparison.Ordinal)];
        Edit("prod", aksSection, "    context: prod\n");
        Edit("prod", "size: 32Gi", "size: 1Gi");
        Edit("prod", "request: 500m", "request: 50m");
        Edit("prod", "limit: 4Gi", "limit: 128Mi");
        // The 27 pods of staging and prod share one machine. The journeys keep the default budgets.
        Edit("prod", "drills: [graceful]", $"drills: [graceful]\n    {NoBudget.Setting}");
        await File.AppendAllTextAsync(FileOf("staging"), $"  redisinfra:verification: {{ {NoBudget.Setting} }}\n");
        // With so little CPU time, a primary can be silent for the default detection time, and then fails over.
        foreach (var stack in (string[])["staging", "prod"])
            Edit(stack, "    tls:", "    failover: { downAfter: 20s, nodeTimeout: 20s }\n    tls:");
        await Runner.CommitAsync();

        // The salts stay uncommitted, so the pipeline gets the stack files as they are shipped.
        foreach (var stack in s_stacks)
        {
            Directory.CreateDirectory(BackendOf(stack));
            var init = new PipelineStep { Bash = ["-c", $"pulumi stack init {stack}"], Variables = SecretsOf(stack) };
            var run = await Runner.RunAsync(new PipelineJob("init", Trigger: null, Needs: null, Scope: null, Runner: null, [init]));
            Assert.True(run.ExitCode == 0, run.ToString());
        }
    }

    private Dictionary<string, string> SecretsOf(string environment)
    {
        var stack = environment.Split('-')[0];
        var secrets = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["PULUMI_BACKEND_URL"] = $"file://{BackendOf(stack)}",
            ["PULUMI_CONFIG_PASSPHRASE"] = $"passphrase of {stack}",
            ["KUBECONFIG_TEXT"] = stack == "dev" ? "" : File.ReadAllText(_cluster.Kubeconfig).Replace("redisinfra-test", stack, StringComparison.Ordinal),
        };
        if (environment is "staging" or "prod")
            secrets["REDISINFRA_PROOF_KEY"] = new('k', 32);
        return secrets;
    }

    private string BackendOf(string stack) => Path.Combine(_directory, "backends", stack);

    private string FileOf(string stack) => Path.Combine(Runner.Origin, $"Pulumi.{stack}.yaml");
}
