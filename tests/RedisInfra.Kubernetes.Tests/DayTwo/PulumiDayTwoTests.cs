namespace RedisInfra.Kubernetes.Tests;

/// <summary>The day-two commands on a deployment that <c>pulumi up</c> made.</summary>
public sealed class PulumiDayTwoTests
{
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task The_commands_work_with_and_without_pulumis_state_and_only_pulumi_rotates()
    {
        var stack = Stacks.Of(Stacks.Replication, $"{Stacks.Small}, {Stacks.Tls}");
        await using var data = await PulumiDeployment.CreateAsync();
        await data.UpAsync(stack);
        await using var clone = await FreshClone.CreateAsync(data.Namespace, stack);
        await data.Namespace.WithDiagnosticsAsync(async () =>
        {
            var primary = Assert.Single(await clone.PrimariesAsync());
            var password = (string)(await clone.OutputsAsync())["password"]!;
            await clone.AssertExitsAsync("drift", ["drift"], 0, FreshClone.Context);
            await clone.RedisAsync("SET", "kept", "yes");
            await clone.RunAsync("backup", "backup", "--to", "backups");
            Assert.Contains("1 keys", await clone.RunAsync("backup", "restore", "--deployment", "data", "--from", "backups", "--overwrite", "--yes"));
            await clone.RunAsync("restart", "restart", "--node", primary);
            await clone.RunAsync("connect", "render", "--with-secrets", "--out", "manifests");
            var secretFile = Directory.GetFiles(Path.Combine(clone.Root, "manifests"), "*-data-auth.yaml").Single();
            Assert.Contains(password, await File.ReadAllTextAsync(secretFile));
            await clone.AssertExitsAsync("rotate", ["rotate"], 1, "[needs-pulumi-state]");

            foreach (var command in new[] { "rotate", "drift" })
                ChildProcess.AssertSucceeded(await data.RunAsync(command), [command]);
            Assert.NotEqual(password, (string?)(await clone.OutputsAsync())["password"], StringComparer.Ordinal);
            Assert.Equal("yes", await clone.RedisAsync("GET", "kept"));
        });
    }
}
