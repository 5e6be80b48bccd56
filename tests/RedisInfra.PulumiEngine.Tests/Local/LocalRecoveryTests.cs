namespace RedisInfra.PulumiEngine.Tests;

/// <summary>Crashes, failed changes and interrupted updates, after which a plain <c>pulumi up</c> or <c>pulumi destroy</c> must be enough.</summary>
[Runs(Needs.Isolation)]
public sealed class LocalRecoveryTests
{
    private const string Pair = "{ kind: replication, replicas: 1 }";

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task A_reverted_change_leaves_a_node_that_restarts_after_a_crash()
    {
        var original = LocalCache.StackFile(LocalCache.Standalone);
        await using var cache = await LocalCache.Deploy(original);
        await cache.Ask("cache-node-0", "-n", "5", "set", "in", "five");
        var configuration = Path.Combine(cache.Project.DeploymentPath("cache", "cache-node-0"), "conf", "redis.conf");
        var before = await File.ReadAllTextAsync(configuration);

        cache.Stack.WriteStack(LocalCache.StackFile(LocalCache.Standalone, "redis: { databases: 2 }"));
        await cache.Stack.UpFails();
        await cache.Change(original);
        Assert.Equal(before, await File.ReadAllTextAsync(configuration));

        await cache.Kill("cache-node-0");
        var preview = await cache.Stack.Succeeds("preview");
        Assert.Contains("[repair-needed]", preview.Output, StringComparison.Ordinal);
        Assert.Empty(cache.Project.ServerIds());

        await cache.Stack.Up();
        await cache.AssertHasAllKeys();
        Assert.Equal("five", await cache.Ask("cache-node-0", "-n", "5", "get", "in"));
        await cache.Stack.Up("--expect-no-changes");
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task An_interrupted_scale_out_can_be_reverted_and_repeated()
    {
        var (original, larger) = (LocalCache.StackFile(Pair), LocalCache.StackFile("{ kind: replication, replicas: 2 }"));
        await using var cache = await LocalCache.Deploy(original);

        cache.Stack.WriteStack(larger);
        await InterruptCreateOf(cache.Stack, "cache-node-2");
        await cache.Change(original);
        Assert.Equal(["cache-node-0", "cache-node-1"], cache.NodeDirectories());
        Assert.Equal(2, cache.Project.ServerIds().Count);

        cache.Stack.WriteStack(larger);
        await InterruptCreateOf(cache.Stack, "cache-node-2");
        await cache.Change(larger);
        Assert.Equal("5000", await cache.Ask("cache-node-2", "dbsize"));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Destroy_stops_a_server_whose_create_was_interrupted()
    {
        await using var stack = await PulumiStack.Init(LocalStacks.Standalone);
        await InterruptCreateOf(stack, "cache-node-0");

        await stack.Destroy();

        await stack.Project.LeavesNoProcess();
        Assert.False(Directory.Exists(stack.Project.DeploymentPath("cache", "")));
    }

    [Fact, Runs(Tier.Thorough, Needs.Pulumi)]
    public async Task Deleted_directories_fail_up_until_the_loss_is_accepted_and_do_not_stop_destroy()
    {
        await using var cache = await LocalCache.Deploy(LocalStacks.Standalone);
        var nodes = Path.Combine(cache.Project.Root, ".redisinfra");

        await cache.Kill("cache-node-0");
        Directory.Delete(nodes, recursive: true);
        var refused = await cache.Stack.UpFails();
        MessageAssert.Contains("cache-node-0 ... [shard-empty]", refused.ToString());
        Assert.Equal("PONG", await cache.Ask("cache-node-0", "ping"));
        cache.Stack.WriteStack(LocalStacks.Standalone + refused.ConfirmationLines());
        await cache.Stack.Up();

        Directory.Delete(nodes, recursive: true);
        await cache.Stack.Destroy();
        await cache.Project.LeavesNoProcess();
    }

    /// <summary>Presses Ctrl-C when the node's server runs and its create has not returned. A <c>tee</c> that waits holds the create at its last step.</summary>
    private static async Task InterruptCreateOf(PulumiStack stack, string node)
    {
        var programs = Directory.CreateDirectory(Path.Combine(stack.Project.Root, "slow")).FullName;
        var (gate, blockingTee) = (Path.Combine(programs, "gate"), Path.Combine(programs, "tee"));
        await File.WriteAllTextAsync(gate, "");
        await File.WriteAllTextAsync(blockingTee, $"#!/bin/sh\ncase $PWD in */{node}) while [ -e '{gate}' ]; do sleep 0.05; done; exit 1 ;; esac\nexec {Programs.Find("tee")} \"$@\"\n");
        File.SetUnixFileMode(blockingTee, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        stack.Environment["PATH"] = $"{programs}:{Environment.GetEnvironmentVariable("PATH")}";
        var servers = stack.Project.ServerIds().Count;

        var run = stack.Start("up", "--yes", "--skip-preview");
        await Eventually.TrueAsync(() => stack.Project.ServerIds().Count > servers);
        await run.Interrupt();
        File.Delete(gate);

        Assert.NotEqual(0, (await run.Completion).ExitCode);
        stack.Environment.Remove("PATH");
        Assert.DoesNotContain(await stack.Resources(), resource => ((string)resource["urn"]!).EndsWith($"::{node}", StringComparison.Ordinal));
    }
}
