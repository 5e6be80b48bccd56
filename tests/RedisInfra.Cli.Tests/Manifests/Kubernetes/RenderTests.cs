using System.Text.RegularExpressions;
using RedisInfra.Cli.Tests.Commands;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>The manifests that <c>redisinfra render</c> writes, and the changes that it refuses. These tests need no cluster.</summary>
public sealed partial class RenderTests : IDisposable
{
    private readonly ProjectRig _rig = new() { ["Pulumi.yaml"] = "name: redisinfra\nruntime: dotnet\n" };

    public static TheoryData<string> Kinds => ["standalone", "replication", "sentinel", "cluster"];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task The_manifests_of_each_topology_match_their_snapshot(string kind)
    {
        var (code, output) = await RenderAsync(Stack($"{{ kind: {kind} }}"));
        Assert.True(code == 0, output);
        // Leave the scripts out of the snapshot, because they have tests of their own.
        var text = Join(Files().Where(f => !f.EndsWith("-scripts.yaml", StringComparison.Ordinal)));
        Snapshot.Matches(Hash().Replace(Reconciler().Replace(text, "SCRIPT"), "HASH"), $"{kind}.verified.yaml");
    }

    [Fact]
    public async Task The_RBAC_of_a_verification_that_deletes_pods_matches_its_snapshot()
    {
        var (code, output) = await RenderAsync(
            Stack("{ kind: sentinel }", "{ kind: kubernetes, verificationImage: \"verifier:1.0\", drillPods: true }")
            + "\n  redisinfra:verification: { drills: [crash, restart], budgets: { writeGap: 4s } }");
        Assert.True(code == 0, output);
        var text = Join(Files().Where(f => Path.GetFileName(f).Contains("-verification", StringComparison.Ordinal)));
        Snapshot.Matches(Hash().Replace(text, "HASH"), "drill-pods.verified.yaml");
    }

    [Fact]
    public async Task The_backup_manifests_match_their_snapshot()
    {
        var (code, output) = await RenderAsync(Stack(
            "{ kind: standalone }",
            "{ kind: kubernetes, verificationImage: \"verifier:1.0\" }",
            "backup: { to: { s3: bucket/redis, region: eu-central-1, credentials: aws }, schedule: '0 3 * * *' }"));
        Assert.True(code == 0, output);
        var text = Join(Files().Where(f => Path.GetFileName(f).Contains("-backup", StringComparison.Ordinal)));
        Snapshot.Matches(text, "backup.verified.yaml");
    }

    [Fact]
    public async Task Rendering_twice_gives_the_same_bytes_and_writes_no_secret_by_default()
    {
        var stack = Stack("{ kind: sentinel }");
        var (_, output) = await RenderAsync(stack);
        var first = Files().Select(f => (f, File.ReadAllText(f))).ToList();
        await RenderAsync(stack);
        Assert.Equal(first, Files().Select(f => (f, File.ReadAllText(f))));
        Assert.DoesNotContain(Files(), f => f.Contains("-secret-", StringComparison.Ordinal));
        Assert.Contains(
            output.Split('\n'),
            line => line.Contains("data-auth", StringComparison.Ordinal) && line.Contains("redis-password", StringComparison.Ordinal));
        Assert.DoesNotContain(first, f => f.Item2.Contains("pulumi.com", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_reverted_change_gets_a_Job_name_that_was_not_used_before()
    {
        var names = new List<string>();
        foreach (var policy in (string[])["allkeys-lru", "allkeys-lfu", "allkeys-lru", "allkeys-lfu", "allkeys-lfu"])
        {
            await RenderAsync(Stack("{ kind: standalone }", settings: $"memory: {{ limit: 128Mi, policy: {policy} }}"));
            names.Add(Assert.Single(Files(), file => file.Contains("-job-", StringComparison.Ordinal)));
        }

        Assert.Distinct(names[..4]);
        Assert.Equal(names[3], names[4]);
    }

    [Fact, Runs(Needs.Linux)] // it checks Unix file modes
    public async Task Secret_files_are_readable_only_by_their_owner_and_stay_the_same()
    {
        await RenderAsync(Stack("{ kind: standalone }"), "--with-secrets");
        var secrets = Files().Where(f => f.Contains("-secret-", StringComparison.Ordinal)).ToList();
        Assert.Equal(2, secrets.Count);
        Assert.All(secrets, f => Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(f)));
        var before = secrets.ConvertAll(File.ReadAllText);
        await RenderAsync(Stack("{ kind: standalone }"), "--with-secrets");
        Assert.Equal(before, secrets.ConvertAll(File.ReadAllText));
        await RenderAsync(Stack("{ kind: standalone }"));
        Assert.DoesNotContain(Files(), f => f.Contains("-secret-", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("storage", "{ size: 2Gi }")]
    [InlineData("clusterDomain", "k8s.example.com")]
    public async Task A_change_of_an_immutable_StatefulSet_field_is_refused_and_names_the_setting(string setting, string value)
    {
        await RenderAsync(Stack("{ kind: sentinel }"));
        var before = Files().Select(File.ReadAllText).ToList();
        var (code, output) = await RenderAsync(Stack("{ kind: sentinel }", $"{{ kind: kubernetes, {setting}: {value} }}"));
        Assert.Equal(2, code);
        Assert.Matches($@"data-node\b.*platform\.{setting}\b", output);
        Assert.Equal(before, Files().Select(File.ReadAllText));
    }

    [Theory]
    [InlineData("{ kind: sentinel }", "{ kind: cluster, shards: 3 }", "data-node")]
    [InlineData("{ kind: cluster, shards: 3 }", "{ kind: sentinel }", "data-shard-0")]
    [InlineData("{ kind: sentinel }", "{ kind: standalone }", "data-node")]
    public async Task A_topology_change_that_would_lose_data_is_refused_and_suggests_an_import(string before, string after, string statefulSet)
    {
        await RenderAsync(Stack(before));
        var (code, output) = await RenderAsync(Stack(after));
        Assert.Equal(2, code);
        Assert.Matches($@"{statefulSet}\b.*redisinfra import", output);
    }

    [Fact]
    public async Task A_shard_is_removed_only_once_it_was_drained()
    {
        const string NoteOnDeployment = "\ndata: ";
        await RenderAsync(Stack("{ kind: cluster, shards: 4 }"));
        var (code, output) = await RenderAsync(Stack("{ kind: cluster, shards: 3 }"));
        Assert.Equal(0, code);
        Assert.Contains(NoteOnDeployment, output);
        var statefulSet = Files().Single(
            f => f.EndsWith("data-shard-3.yaml", StringComparison.Ordinal) && f.Contains("statefulset", StringComparison.Ordinal));
        Assert.Contains("redisinfra.io/draining", await File.ReadAllTextAsync(statefulSet));
        (_, output) = await RenderAsync(Stack("{ kind: cluster, shards: 3 }"));
        Assert.DoesNotContain(NoteOnDeployment, output);
        Assert.DoesNotContain(Files(), f => f.Contains("shard-3", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(1, "data-data data-shard-1 data-shard-2")]
    [InlineData(0, "data-data")]
    public async Task Shards_have_their_own_disruption_budgets_only_if_they_can_switch_over(int replicas, string budgets)
    {
        await RenderAsync(Stack($"{{ kind: cluster, shards: 3, replicasPerShard: {replicas} }}"));
        var files = Files().Where(f => f.Contains("-poddisruptionbudget-", StringComparison.Ordinal)).ToList();
        Assert.Equal(budgets, string.Join(' ', files.Select(f => Path.GetFileNameWithoutExtension(f).Split("-redis-")[1])));
        Assert.All(files, f => Assert.Equal(replicas > 0, File.ReadAllText(f).Contains("redisinfra.io/shard", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("{ kind: sentinel, replicas: 4 }", "memory: { limit: 128Mi }")]
    [InlineData("{ kind: sentinel }", "memory: { limit: 512Mi }")]
    public async Task Replicas_and_memory_change_in_place(string topology, string settings)
    {
        await RenderAsync(Stack("{ kind: sentinel }"));
        var (code, output) = await RenderAsync(Stack(topology, settings: settings));
        Assert.True(code == 0, output);
    }

    public void Dispose() => _rig.Dispose();

    private IEnumerable<string> Files() =>
        Directory.GetFiles(_rig.PathOf("manifests"), "*.yaml").Order(StringComparer.Ordinal);

    /// <summary>Runs <c>redisinfra render</c> on a stack file, into the directory <c>manifests</c>.</summary>
    private async Task<(int Code, string Output)> RenderAsync(string stack, params string[] options)
    {
        _rig["Pulumi.test.yaml"] = stack;
        var code = await _rig.RunAsync(["render", "--stack", "test", "--out", "manifests", .. options]);
        return (code, _rig.Out + _rig.Error);
    }

    /// <summary>Joins files into one text for a snapshot, each under its name.</summary>
    private static string Join(IEnumerable<string> files) =>
        string.Concat(files.Select(file => $"--- # {Path.GetFileName(file)}\n{File.ReadAllText(file)}"));

    private static string Stack(string topology, string platform = "{ kind: kubernetes }", string settings = "memory: { limit: 128Mi }") => $$"""
        config:
          redisinfra:defaults: { platform: {{platform}}, monitoring: { enabled: true } }
          redisinfra:deployments:
            data: { topology: {{topology}}, {{settings}} }
        """;

    [GeneratedRegex("(?<=-(form|verification)-)[0-9a-f]{8}|(?<=redisinfra.io/(revision|checksum): )\\S+", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Hash();

    [GeneratedRegex(@"(?<=reconciler\.sh: ).*(\n    .*)*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Reconciler();
}
