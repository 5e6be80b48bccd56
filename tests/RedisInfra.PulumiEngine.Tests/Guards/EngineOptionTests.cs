using System.Text.Json.Nodes;
using static RedisInfra.PulumiEngine.Tests.SampleProgram;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Saved plans, <c>--target</c>, and a process that outlives its update.</summary>
[Runs(Needs.Isolation, Needs.OnlyCpu)]
public sealed class EngineOptionTests
{
    private const string Replication = "{ kind: replication, replicas: 1 }";
    private const string Databases = "redis: { databases: 32 }";

    /// <summary>The same changes for a component and for a stack file. CI applies only the first.</summary>
    private static readonly (string Component, string StackFile)[] s_changes =
    [
        (Config(), LocalCache.StackFile(LocalCache.Standalone)),
        (Config(), LocalCache.StackFile(LocalCache.Standalone)),
        (Config("drill: true"), $"{LocalCache.StackFile(LocalCache.Standalone)}\n  redisinfra:verification: {{ drills: [restart] }}"),
        (Config("databases: 32"), LocalCache.StackFile(LocalCache.Standalone, Databases)),
        (Config("databases: 32", "tls: true"), LocalCache.StackFile(LocalCache.Standalone, Databases, "tls: { enabled: true }")),
        (Config("databases: 32", "tls: true", "topology: replication"), LocalCache.StackFile(Replication, Databases, "tls: { enabled: true }")),
    ];

    [Theory, Runs(Tier.Ci, Needs.Pulumi)]
    [InlineData(true)]
    [ThoroughData(false)]
    public async Task A_saved_plan_holds_and_no_password_is_printed(bool isComponent)
    {
        await using var stack = await PulumiStack.Init("", program: isComponent ? Assembly : null);
        var printed = "";
        foreach (var (component, stackFile) in TestRun.Includes(Tier.Thorough) ? s_changes : s_changes[..1])
        {
            stack.WriteStack(isComponent ? component : stackFile);
            printed += await stack.UpWithPlan() + await File.ReadAllTextAsync(Path.Combine(stack.Project.Root, "plan.json"));
        }

        var state = JsonNode.Parse((await stack.Succeeds("stack", "export", "--show-secrets")).Output)!["deployment"]!["resources"]!.AsArray();
        var passwords = state.Select(resource => resource!["outputs"]?["result"]?["plaintext"]?.ToString().Trim('"')).OfType<string>().ToList();
        Assert.NotEmpty(passwords);
        Assert.All(passwords, password => Assert.DoesNotContain(password, printed, StringComparison.Ordinal));
    }

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public Task An_unrelated_resource_can_be_targeted_before_a_local_component_exists() => AssertOnlyTargetIsCreated(Config("tls: true"));

    [Fact, Runs(Tier.Ci, Needs.Pulumi, Needs.StandIns)]
    public Task An_unrelated_resource_can_be_targeted_before_an_Azure_component_exists() => AssertOnlyTargetIsCreated("config:\n  redisinfra:scenario: azure");

    [Fact, Runs(Tier.Thorough, Needs.Pulumi, Needs.StandIns)]
    public async Task The_lock_ends_with_an_update_that_succeeds_fails_or_is_refused()
    {
        await using var stack = await Sample("");
        var unlocked = stack.Environment["SAMPLE_INLINE"] = Path.Combine(stack.Project.Root, "unlocked");
        foreach (var (setting, succeeds) in new[] { ("application: test -f .redisinfra/local.lock", true), ("application: exit 1", false), ("parent: Team", false) })
        {
            stack.WriteStack(Config(setting));
            var run = await stack.Run("up", "--yes", "--skip-preview");
            Assert.True(succeeds == (run.ExitCode == 0), run.ToString());
            await Eventually.TrueAsync(() => File.Exists(unlocked));
            File.Delete(unlocked);
        }
    }

    // An update that targets nothing stands in for `--run-program`, which the test engine lacks. Both leave every resource as it is.
    [Theory, Runs(Tier.Thorough, Needs.Pulumi)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_broken_deployment_does_not_fail_a_program_that_runs_for_a_destroy(bool isComponent)
    {
        await using var stack = await PulumiStack.Init(isComponent ? s_changes[0].Component : s_changes[0].StackFile, program: isComponent ? Assembly : null);
        await stack.Up("--skip-preview");
        await LocalCache.Kill(stack.Project, "cache-node-0");
        var record = await File.ReadAllTextAsync(stack.Project.DeploymentPath("cache", "record.json"));

        stack.Environment["REDISINFRA_PULUMI_COMMAND"] = "destroy";
        var run = await stack.Up("--skip-preview", "--target", "**::nothing");

        MessageAssert.Contains("[not-verified]", run.Output);
        Assert.Equal(record, await File.ReadAllTextAsync(stack.Project.DeploymentPath("cache", "record.json")));
    }

    private static async Task AssertOnlyTargetIsCreated(string config)
    {
        await using var stack = await Sample($"{config}\n  redisinfra:unrelated: touch created");

        await stack.Up("--target", "**::unrelated");

        Assert.True(File.Exists(Path.Combine(stack.Project.Root, "created")));
        Assert.DoesNotContain(await stack.Resources(), resource => resource["urn"]!.ToString().Contains("::cache", StringComparison.Ordinal));
    }
}
