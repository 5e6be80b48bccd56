namespace RedisInfra.PulumiEngine.Tests;

/// <summary>What <c>pulumi up</c> verifies, and what it and <c>pulumi preview</c> print.</summary>
[Runs(Needs.Isolation)]
public sealed class LocalReportTests
{
    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task Drills_follow_a_change_and_their_results_stay_in_the_outputs()
    {
        const string Drills = $"redisinfra:verification: {{ drills: [restart, restore], {NoBudget.Setting} }}";
        await using var stack = await PulumiStack.Init($"{LocalCache.StackFile(LocalCache.Standalone)}\n  {Drills}");
        stack.Environment["CONF_DIR"] = stack.Environment["TLS"] = "yes"; // meant for another program

        var lines = (await stack.Up("--skip-preview")).Output.Split('\n');
        var outputs = await stack.Outputs();
        // The update ends with few lines, and the long outputs stay available.
        Assert.InRange(lines.Length - Array.LastIndexOf(lines, "Outputs:"), 10, 45);
        Assert.NotNull(outputs["deployments"]!["cache"]!["nodes"]![0]!["control"]!["crash"]);
        Assert.Equal("standalone", (string?)outputs["settings"]!["cache"]!["topology.kind"]);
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
        // With --diff, newer engines print the program's messages on standard error.
        var changed = (await cache.Stack.Succeeds("preview", "--diff")).ToString();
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
    public async Task A_setting_that_Pulumi_would_ignore_is_refused()
    {
        await using var stack = await PulumiStack.Init(LocalStacks.Standalone);

        stack.WriteStack($"{LocalStacks.Standalone}\nredisinfra:environment: production");
        Assert.Contains("[misplaced-key]", (await stack.Fails("preview")).ToString());

        stack.WriteStack($"{LocalStacks.Standalone}\n  redisinfra:env: production\n  redis-infra:verification: {{}}");
        var errors = (await stack.Fails("preview")).ToString();
        Assert.Contains("redisinfra:env: ", errors);
        Assert.Contains("redis-infra:verification: ", errors);
    }
}
