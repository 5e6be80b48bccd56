using System.Globalization;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>Removing a shard, which holds the only copies of its keys.</summary>
public sealed class DroppedShardTests
{
    private const string Tls = "tls: { enabled: true }";
    private const string NoAuth = "auth: { enabled: false }";

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("", "auth: { rotation: 1 }", 0, false)]
    [InlineData("", Tls, 40, true)]
    [InlineData(NoAuth, "", 0, false)]
    public async Task A_removed_shard_migrates_its_keys_even_if_it_is_down_or_other_settings_change(string before, string after, int portOffset, bool shardIsDown)
    {
        await using var project = new TestProject(StackWith(4, before));
        await DeployAndFill(project);
        if (shardIsDown)
        {
            foreach (var node in new[] { "cache-shard-3-0", "cache-shard-3-1" })
                await Host.Run("sh", project.DeploymentPath("cache", "bin/local.sh"), "crash", project.DeploymentPath("cache", node));
        }

        project.WriteStack(StackWith(3, after, portOffset));
        await project.Succeeds("up", "--skip-drills", "--yes"); // a node that is down cannot say who its clients are
        await AssertHasAllKeys(project, shards: 3);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Reverting_a_killed_shard_removal_restores_the_previous_TLS_setting()
    {
        await using var project = new TestProject(StackWith(4, ""));
        await DeployAndFill(project);
        project.WriteStack(StackWith(3, Tls));
        using (var run = project.Start("up", "--skip-drills"))
        {
            string? line;
            do
                line = await run.StandardOutput.ReadLineAsync();
            while (line is not null && !MessageAssert.Has("updated cache-shard-0-0", line));
            Assert.NotNull(line);

            await Eventually.TrueAsync(() => File.Exists(project.DeploymentPath("cache", "cache-shard-3-0/enlisted")));
            run.Kill();
            await run.WaitForExitAsync();
        }

        project.WriteStack(StackWith(4, ""));
        await project.Up();
        await AssertHasAllKeys(project, shards: 4);
    }

    private static async Task DeployAndFill(TestProject project)
    {
        await project.Up();
        await project.RedisCli("cache-shard-3-0", "cache", "EVAL", "for i = 1, 1000 do redis.call('SET', '{x}' .. i, i) end", "1", "{x}");
        await Eventually.TrueAsync(async () => await KeyCount(project, "cache-shard-3-1") == 1000);
    }

    private static async Task AssertHasAllKeys(TestProject project, int shards)
    {
        var sizes = await Task.WhenAll(Enumerable.Range(0, shards).Select(shard => KeyCount(project, $"cache-shard-{shard}-0")));
        Assert.Equal(1000, sizes.Sum());
        Assert.Equal(2 * shards, project.ServerIds().Count);
    }

    private static async Task<int> KeyCount(TestProject project, string node) =>
        int.Parse(await project.RedisCli(node, "cache", "DBSIZE"), CultureInfo.InvariantCulture);

    private static string StackWith(int shards, string settings, int portOffset = 0) =>
        LocalStacks.Cache($"{{ kind: cluster, shards: {shards}, replicasPerShard: 1 }}", $"persistence: {{ mode: aof }}\n      {settings}", 12100 + portOffset);
}
