using RedisInfra.Engine;
using StackExchange.Redis;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>The day-two operations as a C# program runs them, on a stack that the CLI deployed.</summary>
public sealed class StackClientTests
{
    private const string Node = "cache-node-0";

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_program_reads_the_status_backs_up_and_restores()
    {
        await using var project = new TestProject(LocalStacks.Standalone);
        var stack = new StackClient(project.Root, "local");
        await AssertRefused("[not-deployed]", () => stack.ReadStatusAsync());
        await project.Up();
        await project.RedisCli(Node, "cache", "SET", "greeting", "hello");
        Assert.Empty(Assert.Single(await stack.ReadStatusAsync()).Problems);

        await AssertRefused("[no-backup-target]", () => stack.BackUpAsync("cache"));
        await AssertRefused("[unknown-deployment]", () => stack.BackUpAsync("cash", to: "backups"));
        var backup = await stack.BackUpAsync("cache", to: "backups");
        Assert.Equal(1, backup.Keys);

        await project.RedisCli(Node, "cache", "SET", "greeting", "changed");
        var restore = new RestoreOptions { Backup = backup.Path, From = "backups" };
        await AssertRefused("--overwrite", () => stack.RestoreAsync("cache", restore));
        await using (File.Open(Path.ChangeExtension(project.StateFile, "lock"), FileMode.OpenOrCreate, FileAccess.Write, FileShare.None))
            await AssertRefused("[stack-locked]", () => stack.RestoreAsync("cache", restore with { Overwrite = true }));
        Assert.Equal(1, (await stack.RestoreAsync("cache", restore with { Overwrite = true })).Written);
        Assert.Equal("hello", await project.RedisCli(Node, "cache", "GET", "greeting"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_program_rotates_the_passwords()
    {
        await using var project = new TestProject(LocalStacks.Standalone);
        await project.Up();
        await project.RedisCli(Node, "cache", "SET", "greeting", "hello");
        var stack = new StackClient(project.Root, "local");
        var before = await stack.FindAsync("cache");

        project.WriteStack(LocalStacks.Standalone.Replace("networking:", "memory: { limit: 99Mi }, networking:", StringComparison.Ordinal));
        await AssertRefused("[changes-not-applied]", () => stack.RotatePasswordsAsync("cache"));
        project.WriteStack(LocalStacks.Standalone);
        Assert.True(await stack.RotatePasswordsAsync("cache"));
        Assert.Null(Environment.GetEnvironmentVariable("PULUMI_CONFIG"));

        var after = await stack.FindAsync("cache");
        Assert.NotEqual(before.Password, after.Password, StringComparer.Ordinal);
        await using var client = await ConnectionMultiplexer.ConnectAsync(ConnectionStrings.WithLongTimeouts(after.ConnectionString));
        Assert.Equal("hello", (string?)await client.GetDatabase().StringGetAsync("greeting"));
        await project.Succeeds("preview", "--detailed-exitcode");
    }

    private static async Task AssertRefused(string expected, Func<Task> operation) =>
        Assert.Contains(expected, (await Assert.ThrowsAsync<StackOperationException>(operation)).Message, StringComparison.Ordinal);
}
