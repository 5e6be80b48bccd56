namespace RedisInfra.Kubernetes.Tests;

/// <summary>
/// One table of unsafe changes gets the same verdicts on Kubernetes and on <c>local</c>. The journeys and
/// <see cref="BareComponentVerificationTests"/> show that the same guards run under Pulumi.
/// </summary>
public sealed class UnsafeChangeTests
{
    private const string Node = "data-node-0";

    private static readonly string[] s_fill = ["-n", "5", "SETRANGE", "large", "8000000", "x"];

    private static readonly Change[] s_changes =
    [
        new(new() { More = "memory: { maxmemory: 4Mi }" }, "memory-in-use"),
        new(new() { More = "redis: { databases: 2 }" }, "databases-in-use"),
        new(new() { More = "persistence: { mode: none }" }, "confirmation-required"),
        new(new() { More = "auth: { rotation: 2 }" }, "rotation-skipped"),
        new(new() { Topology = "{ kind: cluster }", Port = 12200 }, "confirmation-required"),
        new(new() { Name = "other" }, "deployment-renamed"),
        new(new() { Size = "512Mi" }, "storage-shrink") { Except = Entry.Embedded },
        new(new() { Topology = "{ kind: standalone }" }, "scale-to-one") { Except = Entry.Embedded },
    ];

    private enum Entry
    {
        Render,
        Embedded,
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_rendering_with_a_reachable_cluster()
    {
        const string Cluster = "\n  redisinfra:cluster: { context: redisinfra-test }";
        await using var data = await TestDeployment.UpAsync(new Settings().OnKubernetes + Cluster);
        await data.Namespace.RedisCliAsync(Node, s_fill);
        await AssertVerdictsAsync(Entry.Render, settings => data.RenderAsync(settings.OnKubernetes + Cluster, "--with-secrets"));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis, Needs.Isolation)]
    public async Task The_embedded_engine()
    {
        await using var project = new TestProject(new Settings().OnLocal);
        ChildProcess.AssertSucceeded(await project.Run("up"), ["up"]);
        await project.RedisCli(Node, "data", s_fill);
        await AssertVerdictsAsync(Entry.Embedded, settings =>
        {
            project.WriteStack(settings.OnLocal);
            return project.Run("up");
        });
    }

    private static async Task AssertVerdictsAsync(Entry entry, Func<Settings, Task<ProcessResult>> attempt)
    {
        var mismatches = new List<string>();
        foreach (var change in s_changes.Where(change => change.Except != entry))
        {
            var run = await attempt(change.To);
            if (run.ExitCode == 0 || !run.ToString().Contains($"[{change.Code}]", StringComparison.Ordinal))
                mismatches.Add($"expected a refusal with [{change.Code}], but got {run}");
        }

        Assert.True(mismatches.Count == 0, string.Join("\n\n", mismatches));
    }

    private sealed record Change(Settings To, string Code)
    {
        /// <summary>The entry whose platform does not have this change.</summary>
        public Entry? Except { get; init; }
    }

    /// <summary>A deployment's settings. The defaults are those that are deployed.</summary>
    private sealed record Settings
    {
        public string Name { get; init; } = "data";

        public string Topology { get; init; } = "{ kind: replication, replicas: 1 }";

        public string Size { get; init; } = "1Gi";

        public int Port { get; init; } = 12100;

        public string More { get; init; } = "";

        public string OnLocal => On("kind: local");

        public string OnKubernetes => On($"kind: kubernetes, image: {TestImage.Name}, namespace: $NAMESPACE, storage: {{ size: {Size} }}");

        private string On(string platform) => $$"""
            config:
              redisinfra:deployments:
                {{Name}}:
                  topology: {{Topology}}
                  platform: { {{platform}} }
                  networking: { port: {{Port}} }
                  {{More}}
            """;
    }
}
