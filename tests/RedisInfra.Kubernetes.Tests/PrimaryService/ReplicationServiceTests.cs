using System.Text;
using RedisInfra.DayTwo;
using RedisInfra.Operations;
using static RedisInfra.Kubernetes.Tests.ProxiedDeployment;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>Clients of a <c>replication</c> deployment's Service, with and without <c>primaryService</c>.</summary>
public sealed class ReplicationServiceTests(ITestOutputHelper output)
{
    private const string OneReplica = "{ kind: replication, replicas: 1 }";
    private const string First = "data-node-0";
    private const string Second = "data-node-1";

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_manual_failover_reaches_clients_with_and_without_primaryService()
    {
        await using var data = await TestDeployment.UpAsync(Stacks.Of(OneReplica, platform: NoProxySetting));
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            var client = await data.StartClientAsync();
            await client.WriteAsync(20);
            await ns.UntilAsync(() => ns.RedisCliAsync(Second, "DBSIZE"), keys => keys == "20");

            await ns.HoldBackAsync(First);
            await ns.LoseAsync(First);
            await FollowRunbookAsync(ns, "## Manual failover", Second);
            await FollowRunbookAsync(ns, "### Redirect the clients on Kubernetes", Second);
            await client.WriteAsync(20);
            await ns.ReleaseAsync(First);
            await FollowRunbookAsync(ns, "### When the first pod returns", Second);
            await client.AssertNoWriteLostAsync();

            await data.DeployAsync(Stacks.Of(OneReplica, platform: ProxySetting));
            await ns.UntilServingAsync(client);

            // A paused primary closes no connection, and still says that it is the primary when it resumes.
            var subscriber = await ns.SubscribeAsync(client);
            await ns.SignalAsync("STOP", First);
            await FollowRunbookAsync(ns, "## Manual failover", Second);
            await ns.UntilAsync("the proxy to close the idle connection", () => Task.FromResult(subscriber.IsCompleted));
            await ns.SignalAsync("CONT", First);
            await ns.UntilAsync(() => ns.RedisCliAsync(First, "ROLE"), role => role.StartsWith("master", StringComparison.Ordinal));
            await client.WriteAsync(20);
            Assert.Equal(Second, await ns.UntilChosenAsync());
            await client.AssertNoWriteLostAsync();
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Rotations_and_turning_the_option_on_and_off_lose_no_write()
    {
        static string Stack(int rotation, string platform = ProxySetting) => Stacks.Of(
            OneReplica,
            $"{Stacks.Small}, auth: {{ rotation: {rotation} }}, tls: {{ enabled: true, clientCertificates: required, rotation: {rotation} }}",
            platform);

        await using var data = await TestDeployment.UpAsync(Stack(0, NoProxySetting));
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            var client = await data.StartClientAsync();
            var pods = await ns.UidsAsync([First, Second]);
            Assert.Equal(0, (await client.WriteWhileAsync(() => data.DeployAsync(Stack(0)))).Lost);
            await ns.UntilServingAsync(client);
            Assert.Equal(pods, await ns.UidsAsync([First, Second]));

            // After two rotations, the nodes accept neither the password nor the certificate that the proxies started with.
            var subscriber = await ns.SubscribeAsync(client);
            foreach (var rotation in new[] { 1, 2 })
            {
                await data.DeployAsync(Stack(rotation));
                await AssertRotationWaitsForProxiesAsync(ns);
                await UntilRenewedAsync(ns, rotation);
            }

            Assert.False(subscriber.IsCompleted);
            // The subscriber belongs to a worker from before both reloads.
            await ns.UntilAsync(() => ConnectedPodsAsync(ns), connected => connected == $"{ns.Name}/{client.Pod}");
            client = await data.StartClientAsync();
            Assert.Equal(0, (await client.WriteWhileAsync(() => ns.KubectlAsync("delete", "pod", First))).Lost);
            await data.UntilFormedAsync();
            Assert.Equal(Second, await ns.UntilChosenAsync());
            await ns.UntilAsync(() => ns.RedisCliAsync(First, "ACL", "LOG"), log => log.Length == 0);
            Assert.All(await ns.ListAsync("pods", ProxyPods), proxy => Assert.Equal(0, proxy.Restarts()));

            Assert.Equal(0, (await client.WriteWhileAsync(() => data.DeployAsync(Stack(2, NoProxySetting)))).Lost);
            Assert.StartsWith("master", await ns.RedisCliAsync(First, "ROLE"), StringComparison.Ordinal);
            await client.AssertNoWriteLostAsync();
        });
    }

    /// <summary>The measurement in docs/reference/benchmarks.md.</summary>
    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Deleting_the_primary_costs_at_most_twice_what_it_costs_a_Sentinel_client()
    {
        var medians = await Task.WhenAll(
            MedianGapAsync(Stacks.Replication, ProxySetting),
            MedianGapAsync(Stacks.Sentinel, Stacks.NoPlatformSettings));

        Assert.InRange(medians[0], TimeSpan.Zero, 2 * medians[1]);
    }

    private async Task<TimeSpan> MedianGapAsync(string topology, string platform)
    {
        await using var data = await TestDeployment.UpAsync(Stacks.Of(topology, $"{Stacks.Small}, {Stacks.Tls}", platform));
        var ns = data.Namespace;
        var client = await data.StartClientAsync();
        var gaps = new List<TimeSpan>();
        if (platform == ProxySetting)
            await ns.UntilServingAsync(client);
        while (gaps.Count < 5)
        {
            var primary = platform == ProxySetting ? await ns.UntilChosenAsync() : await client.PrimaryPodAsync();
            var writes = await client.WriteWhileAsync(async () =>
            {
                await ns.KubectlAsync("delete", "pod", primary);
                await ns.UntilRolledOutAsync();
            });
            output.WriteLine($"{topology}: {writes}");
            Assert.Equal(0, writes.Lost);
            gaps.Add(writes.LongestGap);
        }

        return gaps.Order().ElementAt(gaps.Count / 2);
    }

    private static async Task<string> ConnectedPodsAsync(TestNamespace ns)
    {
        var access = new KubernetesAccess(KubernetesCluster.FromFile(ns.Cluster.Kubeconfig, context: null), ns.Name, "data");
        var connected = await ConnectedApplications.ReadAsync((await access.DescribeAsync())!, TimeProvider.System);
        return string.Join(' ', connected?.Groups.Select(clients => clients.Pod ?? clients.Address) ?? []);
    }

    private static async Task UntilRenewedAsync(TestNamespace ns, int times)
    {
        foreach (var pod in (await ns.ListAsync("pods", ProxyPods)).Select(pod => pod.Name()))
            await ns.UntilAsync(() => ns.LogAsync(pod), log => log.Split("[certificate-renewed]").Length > times);
        var secret = (await ns.GetAsync("secrets", "data-certificate"))!;
        var certificate = Encoding.UTF8.GetString(Convert.FromBase64String((string)secret["data"]!["tls.crt"]!));
        foreach (var pod in new[] { First, Second })
        {
            // tls.sum is the checksum of the files that the server has loaded.
            const string Loaded = """cd "$PASSWORDS" && [ "$(cat tls.crt tls.key ca.crt | cksum)" = "$(cat /data/tls.sum)" ] && cat tls.crt""";
            await ns.UntilAsync(async () => (await ns.ExecAsync(pod, "sh", "-c", Loaded)).Output.Trim(), loaded => loaded == certificate.Trim());
        }
    }

    private static async Task AssertRotationWaitsForProxiesAsync(TestNamespace ns)
    {
        var access = new KubernetesAccess(KubernetesCluster.FromFile(ns.Cluster.Kubeconfig, context: null), ns.Name, "data");

        await new SecretRollout(access, TimeProvider.System).WaitForProxiesAsync(CancellationToken.None);

        var password = (await MountedSecrets.ReadAsync(access))["replication"];
        foreach (var pod in await ns.ListAsync("pods", ProxyPods))
            Assert.Equal(password.Trim(), (await ns.ExecAsync(pod.Name(), "sh", "-c", """cat "$SECRETS_DIR/replication" """)).Output.Trim());
    }

    /// <summary>Runs the kubectl commands of one section of docs/how-to/troubleshooting.md.</summary>
    private static async Task FollowRunbookAsync(TestNamespace ns, string heading, string node)
    {
        var section = File.ReadLines(Repository.Path("docs/how-to/troubleshooting.md"))
            .SkipWhile(line => line != heading)
            .Skip(1)
            .TakeWhile(line => !line.StartsWith('#'));
        var commands = section.Select(line => line.Trim()).Where(line => line.StartsWith("kubectl ", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(commands);
        var script = string.Join('\n', commands).Replace("NAMESPACE", ns.Name).Replace("DEPLOYMENT", "data").Replace("NODE", node);
        ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(["sh", "-ec", script], ns.Cluster.Environment), commands);
    }
}
