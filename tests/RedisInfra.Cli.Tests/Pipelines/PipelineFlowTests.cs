using System.Text;
using RedisInfra.Tests.Pipelines;

namespace RedisInfra.Cli.Tests.Pipelines;

/// <summary>The order, the failures and the secrets of both pipeline files, with stubs for the commands. The Kubernetes tests run the real commands.</summary>
[Runs(Needs.Linux)]
public sealed class PipelineFlowTests : IDisposable
{
    private const string DevUp = "pulumi up --stack dev --yes";
    private const string DevDestroy = "pulumi destroy --stack dev --yes";
    private const string StagingUp = "pulumi up --stack staging --yes";
    private const string Verify = "redisinfra verify --stack staging --drill graceful --drill crash --proof proof.json";
    private const string Promote = "redisinfra promote --from staging --to prod --proof proof.json";
    private const string ProdUp = "pulumi up --stack prod --yes";

    private const string Kubeconfig = "apiVersion: v1\nkind: Config\ncurrent-context: a-name-that-makes-the-encoding-longer-than-a-line\n";

    private static readonly string[] s_files = [ShippedPipeline.GitHub, ShippedPipeline.Azure];
    private static readonly string[] s_deployment = [DevUp, DevDestroy, StagingUp, Verify, Promote, ProdUp];

    private readonly Scratch _scratch = new();

    public static TheoryData<string> Files => [.. s_files];

    public static TheoryData<string, string, string> Failures()
    {
        var data = new TheoryData<string, string, string>();
        foreach (var file in s_files)
        {
            data.Add(file, DevUp, "dev");
            data.Add(file, StagingUp, "staging");
            data.Add(file, Verify, "staging");
            data.Add(file, Promote, "prod");
            data.Add(file, ProdUp, "prod");
        }

        return data;
    }

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Files))]
    public async Task A_push_deploys_dev_then_staging_then_prod(string file)
    {
        var results = await RunAsync(file, PipelineTrigger.Push);

        Assert.Equal([("dev", 0), ("staging", 0), ("prod", 0)], results);
        Assert.Equal(s_deployment, Commands());
    }

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Failures))]
    public async Task A_failing_command_fails_its_stage_and_stops_the_pipeline(string file, string failing, string stage)
    {
        var results = await RunAsync(file, PipelineTrigger.Push, failing);

        Assert.Equal((stage, 1), results[^1]);
        Assert.Equal(failing == DevUp ? [DevUp, DevDestroy] : s_deployment[..(Array.IndexOf(s_deployment, failing) + 1)], Commands());
    }

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Files))]
    public async Task A_pull_request_deploys_only_the_review_stack_and_a_failed_preview_fails_its_job(string file)
    {
        var results = await RunAsync(file, PipelineTrigger.PullRequest, failing: "pulumi preview --stack staging");

        Assert.Equal([("review", 0), ("preview_dev", 0), ("preview_staging", 1), ("preview_prod", 0)], results);
        Assert.Equal(
            ["pulumi stack init review", "pulumi up --stack review --yes", "pulumi preview --stack dev", "pulumi preview --stack staging", "pulumi preview --stack prod"],
            Commands());
    }

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Files))]
    public async Task Drift_in_one_stack_fails_its_nightly_job_and_the_other_stack_is_still_checked(string file)
    {
        var results = await RunAsync(file, PipelineTrigger.Schedule, failing: "redisinfra drift --stack staging");

        Assert.Equal([("drift_staging", 1), ("drift_prod", 0)], results);
        Assert.Contains("redisinfra verify --stack staging --drill restore --stored --leave-out no-backup-target,backups-in-claim", Commands());
    }

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Files))]
    public async Task A_backup_that_cannot_be_restored_fails_its_nightly_job(string file) =>
        Assert.Equal([("drift_staging", 0), ("drift_prod", 1)], await RunAsync(file, PipelineTrigger.Schedule, failing: "redisinfra verify --stack prod"));

    [Theory, Runs(Tier.Ci)]
    [MemberData(nameof(Files))]
    public async Task With_a_repository_the_image_is_pushed_before_each_deployment(string file)
    {
        static string Push(string stack) => $"redisinfra image --stack {stack} --repository localhost/verifier";

        await RunAsync(file, PipelineTrigger.Push, repository: "localhost/verifier");

        Assert.Equal([DevUp, DevDestroy, Push("staging"), StagingUp, Verify, Promote, Push("prod"), ProdUp], Commands());
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Pull_requests_share_no_secrets_and_no_runner_with_staging_and_prod(string file)
    {
        var jobs = ShippedPipeline.Read(file).Where(job => job.Trigger == PipelineTrigger.PullRequest).Select(job => (job.Scope, job.Runner));

        Assert.Equal([(null, null), ("dev-preview", "DEV"), ("staging-preview", "PREVIEW"), ("prod-preview", "PREVIEW")], jobs);
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Only_the_steps_that_write_and_check_the_proof_get_its_key(string file)
    {
        var steps = from job in ShippedPipeline.Read(file)
                    from step in job.Steps
                    where step.Variables.ContainsKey("REDISINFRA_PROOF_KEY")
                    select (job.Scope, step.Script.Contains("--proof", StringComparison.Ordinal));

        Assert.Equal([("staging", true), ("prod", true)], steps);
    }

    [Theory, Runs(Tier.Ci)]
    [InlineData(ShippedPipeline.GitHub, false)]
    [InlineData(ShippedPipeline.GitHub, true)]
    [InlineData(ShippedPipeline.Azure, false)]
    [InlineData(ShippedPipeline.Azure, true)]
    public async Task Every_job_accepts_the_kubeconfig_as_text_or_as_base64(string file, bool isEncoded)
    {
        // Pasting wrapped base64 into a field of one line turns its line breaks into spaces.
        var encoded = Convert.ToBase64String(Encoding.UTF8.GetBytes(Kubeconfig)).Insert(76, " ");
        var jobs = ShippedPipeline.Read(file).Where(job => job.Steps.Any(WritesKubeconfig)).ToList();

        Assert.Equal(7, jobs.Count);
        foreach (var result in await WriteKubeconfigAsync(jobs, isEncoded ? encoded : Kubeconfig))
            Assert.Equal((0, $"600\n{Kubeconfig}".Trim()), (result.ExitCode, result.Output.Trim()));
    }

    [Fact]
    public async Task A_kubeconfig_that_lost_its_line_breaks_fails_with_the_remedy()
    {
        var staging = ShippedPipeline.Read(ShippedPipeline.Azure).Where(job => job.Name == "staging");

        var result = Assert.Single(await WriteKubeconfigAsync(staging, Kubeconfig.Replace('\n', ' ')));

        Assert.Equal(1, result.ExitCode);
        MessageAssert.Contains("KUBECONFIG_TEXT ... base64", result.Output);
    }

    [Theory]
    [InlineData("")]
    [InlineData("templates/redisinfra")]
    public void The_repository_and_the_template_have_every_stack_that_the_pipelines_name(string project)
    {
        var stacks = from file in s_files
                     from job in ShippedPipeline.Read(file)
                     select job.Name.Split('_')[^1];

        Assert.All(
            stacks.Distinct(StringComparer.Ordinal),
            stack => Assert.True(File.Exists(Repository.Path(Path.Combine(project, $"Pulumi.{stack}.yaml"))), stack));
    }

    [Fact]
    public void Every_GitHub_job_that_reaches_AKS_requests_a_Graph_token_before_its_login_expires()
    {
        var logins = ShippedPipeline.Read(ShippedPipeline.GitHub).SelectMany(job => job.Steps).Where(WritesKubeconfig).ToList();

        Assert.NotEmpty(logins);
        Assert.All(logins, step => Assert.Contains("--scope \"$GRAPH_SCOPE\"", step.Script, StringComparison.Ordinal));
    }

    [Fact, Runs(Tier.Ci)]
    public async Task A_GitHub_job_requests_the_registrys_token_before_it_builds_the_CLI()
    {
        await RunAsync(ShippedPipeline.GitHub, PipelineTrigger.Push, repository: "shop.azurecr.io/verifier", recordsTokens: true);

        var afterStaging = Commands().SkipWhile(command => command != Verify).ToList();
        Assert.Contains(afterStaging.TakeWhile(command => command != Promote), command => command.Contains("containerregistry", StringComparison.Ordinal));
        Assert.DoesNotContain(afterStaging.SkipWhile(command => command != Promote), command => command.StartsWith("az ", StringComparison.Ordinal));
    }

    public void Dispose() => _scratch.Dispose();

    private static bool WritesKubeconfig(PipelineStep step) => step.Variables.ContainsKey("KUBECONFIG_TEXT");

    /// <summary>Runs the step of each job that writes the kubeconfig, and then prints the file's mode and content.</summary>
    private async Task<List<ProcessResult>> WriteKubeconfigAsync(IEnumerable<PipelineJob> jobs, string secret)
    {
        var runner = new PipelineRunner(_scratch.Path, _ => new Dictionary<string, string>(StringComparer.Ordinal) { ["KUBECONFIG_TEXT"] = secret });
        PipelineRunner.WriteScript(Path.Combine(runner.Origin, "redisinfra"), ":");
        PipelineRunner.WriteScript(Path.Combine(runner.Tools, "az"), ":");
        await runner.CommitAsync();
        var results = new List<ProcessResult>();
        foreach (var job in jobs)
        {
            var write = job.Steps.Single(WritesKubeconfig);
            var print = write with { Bash = ["-c", "stat -c %a \"$KUBECONFIG\" && cat \"$KUBECONFIG\""] };
            results.Add(await runner.RunAsync(job with { Steps = [write, print] }));
        }

        return results;
    }

    private string[] Commands() => [.. File.ReadLines(_scratch["commands"]).Select(line => line.Split(" --markdown")[0])];

    private async Task<List<(string Job, int ExitCode)>> RunAsync(
        string file, PipelineTrigger trigger, string failing = "nothing", string repository = "", bool recordsTokens = false)
    {
        var runner = new PipelineRunner(_scratch.Path, _ => new Dictionary<string, string>(StringComparer.Ordinal) { ["VERIFIER_REPOSITORY"] = repository });
        var stub = $$"""
            echo "${0##*/} $*" >>'{{_scratch["commands"]}}'
            case "${0##*/} $*" in
              '{{failing}}'*) exit 1 ;;
              '{{Verify}}'*) touch proof.json ;;
              '{{Promote}}') test -f proof.json ;;
            esac
            """;
        PipelineRunner.WriteScript(Path.Combine(runner.Origin, "redisinfra"), stub);
        PipelineRunner.WriteScript(Path.Combine(runner.Tools, "pulumi"), stub);
        PipelineRunner.WriteScript(Path.Combine(runner.Tools, "az"), recordsTokens ? stub : ":");
        PipelineRunner.WriteScript(Path.Combine(runner.Tools, "gh"), "test -s preview.md");
        await runner.CommitAsync();
        var results = await runner.RunAsync(ShippedPipeline.Read(file), trigger);
        return [.. results.Select(result => (result.Key, result.Value.ExitCode))];
    }
}
