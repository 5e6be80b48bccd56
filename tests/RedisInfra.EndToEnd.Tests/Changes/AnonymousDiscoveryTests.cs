namespace RedisInfra.EndToEnd.Tests;

/// <summary><c>auth.anonymousDiscovery</c> on a running deployment. Each update's checks send the commands without a password.</summary>
public sealed class AnonymousDiscoveryTests
{
    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task Discovery_without_a_password_is_turned_on_and_off()
    {
        await using var project = new TestProject(StackWith("false"));
        await project.Up();
        foreach (var (value, expected) in new[] { ("true", "3 sentinels allowed discovery"), ("false", "5 nodes rejected missing") })
        {
            project.WriteStack(StackWith(value));
            await project.Up();
            Assert.Equal(0, (await project.Run("verify", "--json", "report.json")).ExitCode);
            Assert.Contains(expected, await File.ReadAllTextAsync(Path.Combine(project.Root, "report.json")), StringComparison.Ordinal);
        }
    }

    private static string StackWith(string value) => LocalStacks.Cache("{ kind: sentinel, replicas: 1, sentinels: 3 }", $"auth: {{ anonymousDiscovery: {value} }}");
}
