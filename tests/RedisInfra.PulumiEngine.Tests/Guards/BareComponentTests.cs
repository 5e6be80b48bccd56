using System.Text.RegularExpressions;
using static RedisInfra.PulumiEngine.Tests.SampleProgram;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>A user's own program with <c>new Redis(...)</c> gets the guards and the verification.</summary>
[Runs(Needs.Isolation)]
public sealed class BareComponentTests
{
    private const string Node = "cache-node-0";

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task A_component_is_guarded_and_verified_with_only_its_record_or_its_files()
    {
        await using var stack = await Sample(Config());
        await stack.Up();
        await stack.Project.RedisCli(Node, "cache", "-n", "5", "SET", "in", "five");

        stack.WriteStack(Config("databases: 32"));
        var preview = (await stack.Succeeds("preview")).Output;
        Assert.Contains("cache: redis.databases: default → 32", preview, StringComparison.Ordinal);
        Assert.Contains("cache: nodes: cache-node-0 restarts", preview, StringComparison.Ordinal);
        Assert.Contains("cache: clients: wait ", preview, StringComparison.Ordinal);

        stack.WriteStack(Config());
        await KilledDrill.LeaveDown(stack.Project, Node);
        MessageAssert.Contains($"cache ... {Node} ... [drill-healed]", (await stack.Up()).Output);
        Assert.Contains(KilledDrill.NoneDisturbed, await File.ReadAllTextAsync(stack.Project.DeploymentPath("cache", "record.json")), StringComparison.Ordinal);

        // Delete the record to imitate a deployment from a release that wrote none.
        File.Delete(stack.Project.DeploymentPath("cache", "record.json"));
        await AssertPreviewFails(stack, "databases-in-use", "databases: 2");
        var refused = await AssertPreviewFails(stack, "confirmation-required", "topology: cluster", "port: 12200");

        stack.WriteStack(Config());
        var stateDirectory = Directory.CreateDirectory(Path.Combine(stack.Project.Root, ".redisinfra")).FullName;
        await using (File.Open(Path.Combine(stateDirectory, "local.lock"), FileMode.Create, FileAccess.Write, FileShare.None))
            Assert.Contains(Codes.StackLocked, (await stack.UpFails()).Output, StringComparison.Ordinal);
        await stack.Up("--expect-no-changes");
        await LocalCache.Kill(stack.Project, Node);
        Directory.Delete(Path.Combine(stack.Project.DeploymentPath("cache", Node), "data"), recursive: true);
        var lost = (await stack.UpFails()).Output;
        MessageAssert.Contains("[verification-failed]", lost);
        MessageAssert.Contains("[shard-empty]", lost);
        stack.WriteStack(Config(ConfirmSettingIn(lost)));
        await stack.Up();

        stack.WriteStack(Config("topology: cluster", "port: 12200", ConfirmSettingIn(refused)));
        await stack.Succeeds("preview");
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Deleted_node_directories_fail_the_update_until_the_loss_is_accepted()
    {
        await using var stack = await Sample(Config());
        await stack.Up("--skip-preview");
        await stack.Project.RedisCli(Node, "cache", "SET", "order", "paid");
        await LocalCache.Kill(stack.Project, Node);
        Directory.Delete(Path.Combine(stack.Project.Root, ".redisinfra", "nodes"), recursive: true);

        var lost = (await stack.UpFails()).Output;

        MessageAssert.Contains("[shard-empty]", lost);
        stack.WriteStack(Config(ConfirmSettingIn(lost)));
        await stack.Up("--skip-preview");
    }

    [Theory, Runs(Tier.Ci, Needs.Pulumi)]
    [InlineData("production: false")]
    [ThoroughData("production: true")]
    public async Task A_local_deployment_is_deleted_only_after_its_protection_is_lifted(string production)
    {
        string[] settings = [production, "topology: replication", "verify: false", "protect: false"];
        await using var stack = await Sample(Config(settings));
        MessageAssert.Contains("[still-protected]", (await stack.Up()).Output);
        await stack.Project.RedisCli(Node, "cache", "SET", "order", "paid");
        if (production == "production: true")
            await AssertPreviewFails(stack, "environment-changed", settings[1..]);

        // Without a preview, the engine meets the protected resource only while it deletes.
        stack.WriteStack(Config("removed: true"));
        var resources = (await stack.Resources()).Count(resource => resource["parent"] is not null && (bool?)resource["custom"] == true);
        const string Refusal = "error: ... cache-deletion-guard (to delete, first run pulumi up with Confirm = unprotect)";
        MessageAssert.Contains(Refusal, (await stack.Fails("preview")).Output);
        MessageAssert.Contains(Refusal, (await stack.UpFails("--continue-on-error")).Output);
        Assert.Equal(resources, (await stack.Resources()).Count(resource => resource["parent"] is not null && (bool?)resource["custom"] == true));
        Assert.Equal("paid", (await stack.Project.RedisCli(Node, "cache", "GET", "order")).Trim());

        stack.WriteStack(Config([.. settings, "confirm: unprotect"]));
        await stack.Up("--skip-preview");
        stack.WriteStack(Config("removed: true"));
        await stack.Up();
        Assert.False(Directory.Exists(stack.Project.DeploymentPath("cache", Node)));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task A_changed_directory_is_refused_and_destroy_removes_the_pointer_to_it()
    {
        await using var stack = await Sample(Config("directory: first", "confirm: unprotect"));
        await stack.Up();

        await AssertPreviewFails(stack, "directory-change", "directory: second");
        await AssertPreviewFails(stack, "directory-change");

        await stack.Destroy();
        Assert.Empty(Directory.GetFileSystemEntries(Path.Combine(stack.Project.Root, ".redisinfra", "nodes")));
        stack.WriteStack(Config("directory: second"));
        await stack.Succeeds("preview");
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Drills_run_once_after_a_change_and_not_at_all_without_verification()
    {
        await using var stack = await Sample(Config("drill: true", "verify: false"));
        int StartCount() => File.ReadLines(Path.Combine(stack.Project.DeploymentPath("cache", Node), "run", "log"))
            .Count(line => line.Contains("Ready to accept connections", StringComparison.Ordinal));
        await stack.Up();
        Assert.Equal(1, StartCount());

        stack.WriteStack(Config("drill: true"));
        await stack.Up();
        Assert.Equal(2, StartCount());

        await stack.Up("--expect-no-changes");
        Assert.Equal(2, StartCount());
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Advice_is_printed_unless_it_is_turned_off()
    {
        const string Advice = "cache.Platform.DrillPods: ";
        await using var stack = await Sample(Config("platform: kubernetes", "drillPods: true"));
        Assert.Contains(Advice, (await stack.Succeeds("preview")).Output, StringComparison.Ordinal);

        stack.WriteStack(Config("platform: kubernetes", "drillPods: true", "advise: false"));
        Assert.DoesNotContain(Advice, (await stack.Succeeds("preview")).Output, StringComparison.Ordinal);
    }

    private static async Task<string> AssertPreviewFails(PulumiStack stack, string code, params string[] settings)
    {
        stack.WriteStack(Config(settings));
        var output = (await stack.Fails("preview")).Output;
        Assert.True(output.Contains($"[{code}]", StringComparison.Ordinal), output);
        return output;
    }

    /// <summary>Returns the setting with the confirmation token that a refused run printed.</summary>
    private static string ConfirmSettingIn(string output)
    {
        var match = Regex.Match(output, "Confirm = \"(?<token>[^\"]+)\"", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(10));
        return $"confirm: {match.Groups["token"].Value}";
    }
}
