using System.Text.Json.Nodes;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>The main promises, with TLS and the default timeouts. CI runs this on every tested server.</summary>
[Runs(Needs.QuietMachine)]
public sealed class SafetyTests
{
    // 20 MB that do not compress, and a transaction with a command that the user `default` may not run.
    // It runs in batches, because a script that outlasts the detection time causes a failover, which discards its writes.
    private const string FillBatch = """
        for i = ARGV[1] * 10 + 1, ARGV[1] * 10 + 10 do
          local parts = {}
          for j = 1, 2500 do parts[j] = redis.sha1hex(i .. ':' .. j) end
          redis.call('set', '{b}' .. i, table.concat(parts))
          if i % 50 == 0 then redis.call('restore', '{b}' .. (200 + i / 50), 0, redis.call('dump', '{b}1')) end
        end
        """;

    private const string Length = "local bytes = 0 for i = 1, 204 do bytes = bytes + redis.call('strlen', '{b}' .. i) end return bytes";

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("{ kind: sentinel, replicas: 1, sentinels: 3 }", "data-node")]
    [ThoroughData("{ kind: cluster, shards: 3, replicasPerShard: 1 }", "data-shard-0")]
    public async Task Every_drill_a_backup_and_an_import_keep_all_data(string topology, string shard)
    {
        await using var project = new TestProject($$"""
            config:
              redisinfra:verification: { {{NoBudget.Setting}} }
              redisinfra:defaults: { platform: { kind: local }, tls: { enabled: true }, memory: { limit: 1Gi } }
              redisinfra:deployments:
                data: { topology: {{topology}}, auth: { users: { shop: { keys: ["shop:*"], commands: [readwrite] } } } }
                copy: { topology: { kind: standalone }, networking: { port: 12100 } }
            """);
        await project.Up();
        async Task<string> AskPrimary(params string[] command)
        {
            var isFirst = (await project.RedisCli($"{shard}-0", "data", "ROLE")).StartsWith("master", StringComparison.Ordinal);
            return await project.RedisCli($"{shard}-{(isFirst ? 0 : 1)}", "data", command);
        }

        async Task AssertComplete(string after) => Assert.Equal((after, "20400000"), (after, await AskPrimary("EVAL", Length, "1", "{b}")));
        for (var batch = 0; batch < 20; batch++)
            Assert.Equal("", await AskPrimary("EVAL", FillBatch, "1", "{b}", $"{batch}"));
        await AssertComplete("fill");

        // The restart comes first, while the AOF still has the transaction.
        foreach (var drill in new[] { "restart", "graceful", "crash", "rebirth", "freeze", "partition" })
        {
            await AssertDrillPasses(project, drill);
            await AssertComplete(drill);
        }

        // Neither this server's defaults nor what the scripts set during the faults count as drift.
        await Eventually.TrueAsync(async () => (await project.Run("drift")).ExitCode == 0);

        Assert.Equal("lib", await AskPrimary("FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('one', function() return 1 end)"));
        await project.Succeeds("backup", "--deployment", "data", "--to", "backups");
        var backup = Path.GetFileName(Assert.Single(Directory.GetDirectories(Path.Combine(project.Root, "backups/local/data"))));
        await project.Succeeds("restore", "--deployment", "copy", "--from", "backups", "--backup", $"local/data/{backup}");
        var secrets = project.DeploymentPath("copy", "copy-node-0/secrets");
        Assert.Equal("OK", await AskPrimary("FLUSHALL"));
        await project.Succeeds(
            "import", "--deployment", "data", "--overwrite", "--yes",
            "--from", "rediss://operator@127.0.0.1:12100", "--password-file", $"{secrets}/operator", "--authority", $"{secrets}/ca.crt");
        await AssertComplete("import");
    }

    private static async Task AssertDrillPasses(TestProject project, string name)
    {
        var report = Path.Combine(project.Root, "report.json");
        await project.Succeeds("verify", "--deployment", "data", "--drill", name, "--json", report);
        var drill = JsonNode.Parse(await File.ReadAllTextAsync(report))!["deployments"]!["data"]!["drills"]![0]!;
        Assert.True((string?)drill["status"] == "passed", $"{name}: {drill["detail"]}");
        if (name != "partition")
            return;
        Assert.Equal((0, true, 0), ((double)drill["twoPrimariesMs"]!, (long)drill["confirmed"]! > 0, (long)drill["confirmedLost"]!));

        // Writes after the switchover back were not made in isolation.
        var isolatedSeconds = double.Parse(((string)drill["detail"]!).Split("while isolated, until ")[1].Split(' ')[0]);
        Assert.InRange(1000 * isolatedSeconds, 0, (double)drill["redundancyMs"]!);
    }
}
