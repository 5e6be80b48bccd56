namespace RedisInfra.PulumiEngine.Tests;

/// <summary>What <c>pulumi up</c> verifies, and what it and <c>pulumi preview</c> print.</summary>
[Runs(Needs.Isolation)]
public sealed class LocalReportTests
{
    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task Drills_follow_a_change_and_a_breached_budget_fails_every_retry()
    {
        static string Drilled(string budget) =>
            $"{LocalCache.StackFile(LocalCache.Standalone)}\n  redisinfra:verification: {{ drills: [restart, restore], budgets: {{ writeGap: {budget} }} }}";
        await using var stack = await PulumiStack.Init(Drilled("1ms"));

        Assert.Contains("[verification-failed]", (await stack.UpFails()).Output, StringComparison.Ordinal);
        Assert.Contains("cache: restart: ", (await stack.UpFails()).Output, StringComparison.Ordinal);

        stack.WriteStack(Drilled(NoBudget.WriteGap));
        await stack.Up();
        var outputs = await stack.Outputs();
        Assert.Collection(
            outputs["verifiedDrills"]!.AsArray().Select(line => (string)line!),
            line => Assert.Matches("^cache restart: passed.* [0-9,]+ ms", line),
            line => Assert.StartsWith("cache restore: passed", line, StringComparison.Ordinal));

        var servers = stack.Project.ServerIds();
        await stack.Up("--expect-no-changes");
        Assert.Equal(servers, stack.Project.ServerIds());
        Assert.Equal(outputs.ToJsonString(), (await stack.Outputs()).ToJsonString());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task A_preview_names_changed_settings_and_the_data_at_stake_but_no_secret()
    {
        const string Password = "chosen-password-0123456789";
        await using var cache = await LocalCache.Deploy(LocalCache.StackFile(LocalCache.Standalone, "memory: { limit: 128Mi }", $"auth: {{ password: {Password} }}"));

        cache.Stack.WriteStack(LocalCache.StackFile(LocalCache.Standalone, "memory: { limit: 256Mi }"));
        var changed = (await cache.Stack.Succeeds("preview", "--diff")).Output;
        Assert.Contains("cache: memory.limit: 128Mi → 256Mi", changed, StringComparison.Ordinal);
        Assert.Contains("cache: auth.password: [secret]", changed, StringComparison.Ordinal);
        Assert.DoesNotContain(Password, changed, StringComparison.Ordinal);

        var renamed = LocalStacks.Standalone.Replace("cache:", "other:", StringComparison.Ordinal).Replace("12100", "12300", StringComparison.Ordinal);
        foreach (var file in new[] { renamed, LocalStacks.Cache("{ kind: cluster }", "", port: 12300) })
        {
            cache.Stack.WriteStack(file);
            var refused = await cache.Stack.Fails("preview");
            Assert.Matches(@"cache: .*5,000 keys.*\[confirmation-required\]", refused.Output);
            cache.Stack.WriteStack(file + refused.ConfirmationLines());
            Assert.Matches(@"cache: .*5,000 keys.*\[data-deleted\]", (await cache.Stack.Succeeds("preview")).Output);
        }

        await cache.AssertHasAllKeys();
    }

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task An_update_ends_with_few_lines_and_the_long_outputs_stay_available()
    {
        await using var stack = await PulumiStack.Init(LocalCache.StackFile("{ kind: replication, replicas: 2 }"));

        var up = await stack.Up();

        var lines = up.Output.Split('\n');
        Assert.InRange(lines.Length - Array.LastIndexOf(lines, "Outputs:"), 10, 45); // the preview has such a section too
        var outputs = await stack.Outputs();
        Assert.NotNull(outputs["deployments"]!["cache"]!["nodes"]![2]!["control"]!["crash"]);
        Assert.Equal("replication", (string?)outputs["settings"]!["cache"]!["topology.kind"]);
        Assert.Contains("127.0.0.1:12100", (await stack.Succeeds("stack", "output", "deployments", "--json")).Output, StringComparison.Ordinal);
    }
}
