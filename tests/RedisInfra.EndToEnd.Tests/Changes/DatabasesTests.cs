namespace RedisInfra.EndToEnd.Tests;

/// <summary>Raising and lowering the number of databases.</summary>
public sealed class DatabasesTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_backup_with_keys_in_a_high_database_passes_the_restore_drill()
    {
        await using var project = new TestProject(StackWith(32));
        await project.Up();
        await Ask(project, "-n 30 SET kept 1");

        await project.Succeeds("verify", "--drill", "restore");
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(true, "-n 30 SET gone 1", "-n 30 FLUSHDB")]
    [InlineData(false, "swapdb 0 30", "SET gone 1", "FLUSHDB", "swapdb 0 30")]
    public async Task A_flush_of_a_removed_database_empties_no_other_when_the_AOF_is_replayed(bool keepsRunning, params string[] commands)
    {
        await using var project = new TestProject(StackWith(32));
        await project.Up();
        foreach (var command in commands.Prepend("SET kept 1"))
            await Ask(project, command);

        project.WriteStack(StackWith(16));
        if (!keepsRunning)
        {
            await Ask(project, "SHUTDOWN");
            await Eventually.TrueAsync(() => !project.Servers().Any());
            Assert.Contains("databases", (await project.Run("up", "--skip-drills")).Output, StringComparison.Ordinal);
            await project.Succeeds("restart");
        }

        await project.Up();
        Assert.Equal(("1", "databases\n16"), (await Ask(project, "GET kept"), await Ask(project, "CONFIG GET databases")));
    }

    private static Task<string> Ask(TestProject project, string command) => project.RedisCli("cache-node-0", "cache", command.Split(' '));

    private static string StackWith(int databases) =>
        LocalStacks.Cache("{ kind: standalone }", $"redis: {{ databases: {databases} }}\n      persistence: {{ mode: aof }}");
}
