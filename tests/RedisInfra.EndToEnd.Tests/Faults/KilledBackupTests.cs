using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>After a backup or restore is killed, only complete backups are listed and the next run needs no manual repair.</summary>
public sealed class KilledBackupTests
{
    private const int Keys = 100_000, Kept = 2, Seed = 1, Kills = 6;

    private const string Node = "cache-node-0";

    private static readonly string s_fill = $"for i = 1, {Keys} do redis.call('SET', 'key-' .. i, string.rep(i, 20)) end";

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_backup_or_restore_killed_at_a_random_moment_succeeds_when_repeated()
    {
        var random = new Random(Seed);
        await using var project = new TestProject(LocalStacks.Cache("{ kind: standalone }", $"backup: {{ to: {{ directory: backups }}, keep: {Kept} }}"));
        await project.Up();
        await project.RedisCli(Node, "cache", "EVAL", s_fill, "0");
        await project.Succeeds("backup");
        for (var i = 0; i < Kills; i++)
        {
            var delay = TimeSpan.FromMilliseconds(random.Next(300, 2_500));
            string[] command = i % 2 == 0 ? ["backup"] : ["restore", "--deployment", "cache", "--overwrite", "--yes"];
            await project.KilledAfter(delay, command);
            var context = $"seed {Seed}, {command[0]} {i} killed after {delay.TotalMilliseconds} ms";

            var listed = JsonNode.Parse((await project.Run("backups", "--json")).Output)!["backups"]!.AsArray();
            Assert.True(listed.Count is > 0 and <= Kept + 1 && listed.All(b => (int)b!["shards"]![0]!["databases"]!["0"]! == Keys), context);
            var again = await project.Run(command);
            Assert.True(again.ExitCode == 0, $"{context}: {again}");
            Assert.Equal(Keys.ToString(CultureInfo.InvariantCulture), await project.RedisCli(Node, "cache", "DBSIZE"));
        }

        await project.Succeeds("backup");
        Assert.Equal(Kept, Directory.EnumerateDirectories(Path.Combine(project.Root, "backups", "local", "cache")).Count());
        Assert.Equal(Kept * 2, Directory.EnumerateFiles(Path.Combine(project.Root, "backups"), "*", SearchOption.AllDirectories)
            .Count(file => Path.GetFileName(file) != ".gitignore"));
    }
}
