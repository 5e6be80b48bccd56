using static RedisInfra.PulumiEngine.Tests.SampleProgram;

namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Without a preview, a program that fails has changed no deployment, and a refusal is its only error.</summary>
[Runs(Needs.Isolation)]
public sealed class RefusalTests
{
    private const string Node = "cache-node-0";

    [Fact, Runs(Tier.Ci, Needs.Pulumi)]
    public async Task A_failure_of_one_part_of_a_program_leaves_the_other_deployments_alone()
    {
        await using var stack = await Sample(Config("other: other"));
        await stack.Up("--skip-preview");
        await stack.Project.RedisCli(Node, "cache", "SET", "order", "paid");
        var before = await SnapshotAsync(stack);

        // The first change alone would restart the node. The second is refused by the constructor, or later by a guard.
        foreach (var (ofOther, refusal) in new[] { ("port: 70000", "other.Settings.Networking.Port: 70000"), ("directory: moved", "[directory-change]") })
        {
            stack.WriteStack($"{Config("other: other", "databases: 32", "consumer: touch consumed")}\n  other:{ofOther}");
            var output = (await stack.UpFails()).Output;

            MessageAssert.Contains(refusal, output);
            Assert.Single(output.Split('\n'), line => line.StartsWith("    error: ", StringComparison.Ordinal));
            Assert.DoesNotContain("Exception", output, StringComparison.Ordinal);
            Assert.False(File.Exists(Path.Combine(stack.Project.Root, "consumed")));
            Assert.Equal(before, await SnapshotAsync(stack));
        }

        // The engine deletes what a successful program has not registered.
        stack.WriteStack(Config("timesOut: true"));
        Assert.Contains("the vault timed out", (await stack.UpFails()).Output, StringComparison.Ordinal);
        Assert.Equal(before, await SnapshotAsync(stack));
        Assert.Equal("paid", (await stack.Project.RedisCli(Node, "cache", "GET", "order")).Trim());
    }

    private static async Task<string> SnapshotAsync(PulumiStack stack) =>
        $"{string.Join(' ', stack.Project.ServerIds())} {await File.ReadAllTextAsync(stack.Project.DeploymentPath("cache", "record.json"))}";
}
