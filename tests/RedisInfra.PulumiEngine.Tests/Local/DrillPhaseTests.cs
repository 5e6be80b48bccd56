using static RedisInfra.PulumiEngine.Tests.SampleProgram;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>The drills are a phase of the update: announced in the preview, and over before a dependent resource starts.</summary>
[Runs(Needs.Isolation)]
public sealed class DrillPhaseTests
{
    private static readonly string[] s_dependents = ["application", "consumer"];

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task A_component_is_drilled_before_its_dependents_and_not_again_after_a_refused_deletion()
    {
        await using var stack = await Sample(Config());
        var config = Config("drill: true", "protect: true") + Dependents(stack, "redisinfra");
        stack.WriteStack(config);
        var preview = (await stack.Succeeds("preview")).Output;
        MessageAssert.Contains("cache: memory: 78Mi", preview);
        MessageAssert.Contains("cache: restart drill: ", preview);

        await stack.Up("--skip-preview");
        AssertDependentsSawTheFinalServer(stack);

        var servers = stack.Project.ServerIds();
        await stack.Fails("destroy", "--yes", "--skip-preview", "--continue-on-error");
        Assert.DoesNotContain("restart drill", (await stack.Up("--skip-preview")).Output, StringComparison.Ordinal);
        Assert.Equal(servers, stack.Project.ServerIds());
    }

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task A_breached_budget_fails_every_retry_and_the_dependents_of_a_stack_file_wait()
    {
        await using var stack = await Sample(LocalStacks.Standalone);
        stack.Environment["SAMPLE_SCENARIO"] = EngineStack.OfStack;
        void WriteStack(string budget) => stack.WriteStack(LocalStacks.Standalone + Dependents(stack, "sample")
            + $"\n  redisinfra:verification: {{ drills: [restart], budgets: {{ writeGap: {budget} }} }}");

        WriteStack("1ms");
        MessageAssert.Contains("[verification-failed]", (await stack.UpFails()).Output);
        MessageAssert.Contains("cache: restart: ", (await stack.UpFails()).Output);
        Assert.All(s_dependents, name => Assert.False(File.Exists(Path.Combine(stack.Project.Root, name))));

        WriteStack(NoBudget.WriteGap);
        await stack.Up("--skip-preview");
        AssertDependentsSawTheFinalServer(stack);
    }

    // Each dependent notes the processes that run when it starts. The drill replaces the server's.
    private static string Dependents(PulumiStack stack, string scope) =>
        string.Concat(s_dependents.Select(name => $"\n  {scope}:{name}: ls /proc >'{Path.Combine(stack.Project.Root, name)}'"));

    private static void AssertDependentsSawTheFinalServer(PulumiStack stack)
    {
        var server = $"{Assert.Single(stack.Project.ServerIds())}";
        Assert.All(s_dependents, name => Assert.Contains(server, File.ReadAllLines(Path.Combine(stack.Project.Root, name))));
    }
}
