namespace RedisInfra.EndToEnd.Tests;

/// <summary>Two projects with the same names for the project, the stack and the deployment use one backup folder.</summary>
public sealed class SharedBackupFolderTests
{
    private const string Node = "cache-node-0";

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Each_keeps_and_restores_its_own_backups_also_after_a_lost_site()
    {
        await using var shop = new TestProject(StackOf(port: 12100, "backups"));
        var folder = Path.Combine(shop.Root, "backups");
        await using var billing = new TestProject(StackOf(port: 12101, folder));
        foreach (var (project, name) in new[] { (shop, "shop"), (billing, "billing") })
        {
            await project.Up();
            await project.RedisCli(Node, "cache", "SET", "company", name);
        }

        await billing.Succeeds("backup");
        string[] restore = ["restore", "--deployment", "cache", "--overwrite", "--yes"];
        MessageAssert.Contains("--backup ... [backup-of-other-deployment]", (await shop.Run(restore)).Error);
        await shop.Succeeds("backup");
        MessageAssert.Contains("[backup-folder-shared]", (await billing.Succeeds("backup")).Error);
        MessageAssert.Contains("[backup-folder-shared]", (await shop.Run("status", "--json")).Output);

        await shop.Succeeds("destroy", "--yes", "--delete-data");
        await using var recovered = new TestProject(StackOf(port: 12100, folder));
        await recovered.Up();
        // With this project name and no state, a new team's first deployment would look the same.
        var refusal = (await recovered.Run(restore)).Error;
        MessageAssert.Contains("another team's ... --backup ... [backup-of-other-deployment]", refusal);
        await recovered.Succeeds([.. restore, "--backup", refusal.Split("--backup ")[^1].Split(' ')[0]]);
        Assert.Equal("shop", await recovered.RedisCli(Node, "cache", "GET", "company"));
        Assert.Equal(2, Directory.GetFiles(folder, "manifest.json", SearchOption.AllDirectories).Length);
    }

    private static string StackOf(int port, string folder) => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: { kind: standalone }
              platform: { kind: local }
              networking: { port: {{port}} }
              backup: { to: { directory: '{{folder}}' }, keep: 1 }
        """;
}
