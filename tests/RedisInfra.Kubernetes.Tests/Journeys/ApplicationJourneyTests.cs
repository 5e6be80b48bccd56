using System.Diagnostics;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A new user gives a BullMQ application its Redis, with the file that <c>init</c> writes and the defaults of every library.</summary>
[Runs(Tier.Ci, Needs.Cluster, Needs.Docker, Needs.Pulumi, Needs.QuietMachine, "npm")]
public sealed class ApplicationJourneyTests(ITestOutputHelper output)
{
    private const string Secret = "redis-redis-shop";

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private TestNamespace _redis = null!;
    private TestNamespace _shop = null!;
    private PulumiDeployment _stack = null!;
    private Mailer _mailer = null!;
    private Mailer _previous = null!;

    private TestCluster Cluster => _redis.Cluster;

    [Fact]
    public async Task An_application_with_only_its_Secret_keeps_every_job()
    {
        await using var cluster = await TestCluster.StartOwnAsync();
        await using var redis = _redis = await TestNamespace.CreateAsync(cluster);
        await using var shop = _shop = await TestNamespace.CreateAsync(cluster);
        await using var stack = _stack = await PulumiDeployment.CreateAsync(redis);
        Func<Task>[] story =
        [
            One_edit_and_one_update_give_the_application_its_Secret,
            The_primarys_Kubernetes_node_is_drained,
            The_primary_is_killed,
            The_password_is_rotated,
            Every_acknowledged_job_has_run,
            The_primarys_Kubernetes_node_is_lost,
        ];
        foreach (var step in story)
        {
            output.WriteLine($"{_clock.Elapsed:mm\\:ss} {step.Method.Name}");
            await redis.WithDiagnosticsAsync(step);
        }
    }

    private async Task One_edit_and_one_update_give_the_application_its_Secret()
    {
        var image = Mailer.BuildImageAsync(Cluster);
        var path = Path.Combine(_stack.Pulumi.Project.Root, "Pulumi.test.yaml");
        var withSalt = await File.ReadAllTextAsync(path);
        File.Delete(path);
        ChildProcess.AssertSucceeded(await _stack.RunAsync("init", "--platform", "kubernetes", "--memory", "256Mi"), ["init"]);
        var written = await File.ReadAllTextAsync(path);
        await File.WriteAllTextAsync(path, withSalt);

        // Besides the user's line, only the names of the cluster and the namespaces differ.
        await _stack.UpAsync(written
            .Replace("# auth: {", "auth: {", StringComparison.Ordinal)
            .Replace("namespaces: [shop]", $"namespaces: [{_shop.Name}]", StringComparison.Ordinal)
            .Replace("context: my-cluster", "context: redisinfra-test", StringComparison.Ordinal)
            .Replace("kind: kubernetes", "kind: kubernetes, namespace: $NAMESPACE", StringComparison.Ordinal));

        Assert.Contains(_shop.Name, (await _redis.GetAsync("networkpolicies", "redis"))!["spec"]!["ingress"]!.ToJsonString(), StringComparison.Ordinal);
        await image;
        _mailer = await StartMailerAsync("mailer");
    }

    private Task The_primarys_Kubernetes_node_is_drained() => RunJobsDuringAsync(async () =>
    {
        var primary = await FindPrimaryAsync();
        var drain = Cluster.KubectlAsync("drain", NodeOf(primary), "--ignore-daemonsets", "--delete-emptydir-data");
        await _redis.UntilAsync("the primary's eviction", async () => (await _redis.GetAsync("pods", primary.Name()))?.Uid() != primary.Uid());

        // A pod can only return to its volume's node, and until then the budget may block another eviction.
        await Cluster.KubectlAsync("uncordon", NodeOf(primary));
        await drain;
        await _redis.UntilRolledOutAsync();
    });

    private Task The_primary_is_killed() => RunJobsDuringAsync(async () =>
    {
        await _redis.CrashAsync((await FindPrimaryAsync()).Name());
        await _redis.UntilAsync("a healthy deployment", async () => (await _stack.RunAsync("status")).ExitCode == 0);
    });

    private async Task The_password_is_rotated()
    {
        async Task<string?> UrlAsync() => (string?)(await _shop.GetAsync("secrets", Secret))!["data"]!["REDIS_URL"];

        var url = await UrlAsync();
        await RunJobsDuringAsync(async () => ChildProcess.AssertSucceeded(await _stack.RunAsync("rotate"), ["rotate"]));
        Assert.NotEqual(url, await UrlAsync());

        (_previous, _mailer) = (_mailer, await StartMailerAsync("mailer-restarted"));
    }

    private async Task Every_acknowledged_job_has_run()
    {
        output.WriteLine($"      {await _previous.UntilEveryJobRanAsync(_mailer)} jobs");
        await _shop.KubectlAsync("delete", "pod", _previous.Pod);
    }

    // The application has no timeout, so it would hang for a quarter of an hour if its proxy were on that node.
    private async Task The_primarys_Kubernetes_node_is_lost()
    {
        var primary = await FindPrimaryAsync();
        await RunJobsDuringAsync(() => Cluster.StopNodeAsync(NodeOf(primary)));
    }

    private async Task RunJobsDuringAsync(Func<Task> work)
    {
        var gap = await _mailer.LongestGapDuringAsync(work);
        output.WriteLine($"      longest gap: {gap.TotalSeconds:0.00} s");
    }

    /// <summary>Starts the application on another Kubernetes node than the primary, once every node has a ready proxy.</summary>
    private async Task<Mailer> StartMailerAsync(string pod)
    {
        await _redis.UntilAsync(
            "a proxy on every node",
            async () => (await _redis.ListAsync("pods", "app.kubernetes.io/component=proxy-local")).Count(proxy => proxy.IsReady()) == TestCluster.Nodes.Count);
        return await Mailer.StartAsync(_shop, pod, Secret, TestCluster.Nodes.Except([NodeOf(await FindPrimaryAsync())]).First());
    }

    private async Task<JsonNode> FindPrimaryAsync()
    {
        var address = await _redis.RedisCliAsync("redis-sentinel-0", "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster");
        return (await _redis.GetAsync("pods", address.Split('.')[0]))!;
    }

    private static string NodeOf(JsonNode pod) => (string)pod["spec"]!["nodeName"]!;
}
