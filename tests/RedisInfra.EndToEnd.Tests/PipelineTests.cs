namespace RedisInfra.EndToEnd.Tests;

/// <summary>The pipeline that teams copy, from a pull request to production, in a repository of its own.</summary>
public sealed class PipelineTests
{
    private const string Ignored = "/.redisinfra/\n/bin/\n";

    [RedisFact(Effort.Ci)]
    public async Task What_dev_proved_goes_to_production_and_nothing_else_does()
    {
        await using var checkout = new Checkout(Stack(12100, "128Mi"), "dev");
        string In(string file) => Path.Combine(checkout.Root, file);
        void Prod(string memory, string more = "") => File.WriteAllText(In("Pulumi.prod.yaml"), Stack(12200, memory, more));
        async Task Git(params string[] arguments) => Assert.Equal(0, await Exit("git", ["-C", checkout.Root, "-c", "user.name=a", "-c", "user.email=a@example.org", .. arguments]));
        var pipeline = new Pipeline(Path.Combine(AppContext.BaseDirectory, "github.yml"), checkout.Root, new(StringComparer.Ordinal)
        {
            ["PATH"] = $"{In("bin")}:{Environment.GetEnvironmentVariable("PATH")}",
            ["REDISINFRA_PROOF_KEY"] = new('k', 32),
            ["GITHUB_STEP_SUMMARY"] = In("bin/summary.md"),
            ["PULL_REQUEST"] = "https://example.org/pull/1",
        });
        async Task Succeeds(string job)
        {
            var run = await pipeline.Run(job);
            Assert.True(run.ExitCode == 0, run.ToString());
        }

        Directory.CreateDirectory(In("bin"));
        await Program(In("redisinfra"), $"exec dotnet '{checkout.Cli}' \"$@\"");
        await Program(In("bin/gh"), $"cat preview.md >'{In("bin/comment.md")}'");
        await File.WriteAllTextAsync(In(".gitignore"), Ignored);
        Prod("128Mi");
        await Git("init", "-q");
        await Git("add", "-A");
        await Git("commit", "-qm", "first");
        await Succeeds("dev");
        await Succeeds("prod");

        checkout.WriteStack(Stack(12100, "192Mi"));
        Prod("256Mi");
        await File.WriteAllTextAsync(In("Pulumi.review.yaml"), Stack(12210, "192Mi"));
        await Succeeds("preview");
        await Succeeds("review");
        Assert.False(File.Exists(In(".redisinfra/review.json")));
        var comment = await File.ReadAllTextAsync(In("bin/comment.md"));
        Assert.Contains("| memory.limit | 128Mi → 192Mi |", comment, StringComparison.Ordinal);
        Assert.Contains("| memory.limit | 128Mi → 256Mi |", comment, StringComparison.Ordinal);
        await Git("commit", "-qam", "more memory");
        await Succeeds("dev");
        await Succeeds("prod");
        Assert.Contains("## ✅", await File.ReadAllTextAsync(In("bin/summary.md")), StringComparison.Ordinal);

        Prod("128Mi", "persistence: { mode: rdb }");
        await Git("commit", "-qam", "less persistence than dev has");
        await Succeeds("dev");
        var refused = await pipeline.Run("prod");
        Assert.Equal(2, refused.ExitCode);
        MessageAssert.Contains("cache.persistence.mode: ... aof ... rdb", refused.Error);
        Assert.Equal(0, await Exit(In("redisinfra"), ["destroy", "--stack", "prod", "--yes", "--cwd", checkout.Root]));
    }

    private static string Stack(int port, string memory, string more = "") => $$"""
        config:
          redisinfra:deployments:
            cache:
              topology: { kind: sentinel, replicas: 1, sentinels: 3 }
              platform: { kind: local }
              memory: { limit: {{memory}} }
              tls: { enabled: true }
              failover: { downAfter: 2s }
              monitoring: { enabled: true, port: {{port + 95}} }
              networking: { port: {{port}}, sentinelPort: {{port + 90}} }
              {{more}}
        """;

    private static async Task Program(string path, string script)
    {
        await File.WriteAllTextAsync(path, $"#!/bin/sh\n{script}\n");
        Assert.Equal(0, await Exit("chmod", ["755", path]));
    }

    private static async Task<int> Exit(string program, string[] arguments)
    {
        using var process = System.Diagnostics.Process.Start(program, arguments);
        await process.WaitForExitAsync();
        return process.ExitCode;
    }
}
