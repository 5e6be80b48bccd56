using System.Text.Json.Nodes;
using RedisInfra.Components.Tests;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>Replaces the CA of a deployment that requires client certificates, while an application writes.</summary>
public sealed class CaReplacementTests(ITestOutputHelper output)
{
    private const string Sentinel = "{ kind: sentinel, replicas: 1, sentinels: 3 }";

    private static readonly string[] s_dataPods = ["data-node-0", "data-node-1"];

    [Theory, Runs(Tier.Thorough, Needs.Cluster)]
    [InlineData(Sentinel, true)]
    [InlineData(Sentinel, false)]
    [InlineData(Stacks.Cluster, false)]
    public async Task A_new_CA_in_the_Secret_loses_no_write(string topology, bool overlaps)
    {
        await using var data = await TestDeployment.CreateAsync();
        var ns = data.Namespace;
        var (first, second) = (IssueFromNewCa(data), IssueFromNewCa(data));
        var both = first.Authority + second.Authority;
        Entries[] steps = overlaps ? [first with { Authority = both }, second with { Authority = both }, second] : [second];
        string Stack(string source) => StackOf(topology, $"issuer: existingSecret, source: {source}");

        await ns.WithDiagnosticsAsync(async () =>
        {
            await CreateSecretAsync(ns, "server", first);
            await data.DeployAsync(Stack("server"));
            var password = (await ns.GetAsync("secrets", "data-auth"))!["data"]!["redis-password"]!.DeepClone();
            await PatchAsync(ns, "server", new() { ["data"] = new JsonObject { ["redis-password"] = password } });
            var client = await TestClient.StartAsync(ns, secret: "server");

            // Another Secret would replace the pods one by one, and the new ones could not replicate.
            await CreateSecretAsync(ns, "other", second);
            var refused = await data.RenderAsync(Stack("other"), "--kubeconfig", ns.Cluster.Kubeconfig);
            MessageAssert.Contains("security.md#replace-your-ca ... [confirmation-required]", refused.Error);
            data.WriteStack(Stack("server"));

            foreach (var step in steps)
                await WithoutLossAsync(data, client, () => PatchAsync(ns, "server", step.ToPatch()), secret: "server");
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Two_rotations_of_the_own_CA_lose_no_write()
    {
        await using var data = await TestDeployment.UpAsync(StackOf(Sentinel, "rotation: 0"));
        await data.Namespace.WithDiagnosticsAsync(async () =>
        {
            var client = await data.StartClientAsync();
            var running = await data.Namespace.UidsAsync(s_dataPods);
            foreach (var rotation in new[] { "rotation: 1", "rotation: 2" })
                await WithoutLossAsync(data, client, () => data.DeployAsync(StackOf(Sentinel, rotation)), secret: "data-certificate");
            Assert.Equal(running, await data.Namespace.UidsAsync(s_dataPods));
        });
    }

    private static string StackOf(string topology, string tls) =>
        Stacks.Of(topology, $"{Stacks.Small}, tls: {{ enabled: true, clientCertificates: required, {tls} }}");

    private static Entries IssueFromNewCa(TestDeployment data)
    {
        using var authority = new TestAuthority(data.Project.Root);
        string[] services = ["*.data-nodes", "*.data-sentinels", "data-sentinel", "data-seed"];
        var files = authority.Issue("nodes", days: 365, ["localhost", "127.0.0.1", .. services.Select(name => $"{name}.{data.Namespace.Name}.svc.cluster.local")]);
        return new(File.ReadAllText(files.Certificate), File.ReadAllText(files.Key), File.ReadAllText(files.Authority));
    }

    private static async Task CreateSecretAsync(TestNamespace ns, string name, Entries entries)
    {
        await ns.KubectlAsync("create", "secret", "generic", name);
        await PatchAsync(ns, name, entries.ToPatch());
    }

    private static Task PatchAsync(TestNamespace ns, string secret, JsonObject patch) =>
        ns.KubectlAsync("patch", "secret", secret, "--type=merge", "--patch", patch.ToJsonString());

    private static async Task UntilLoadedAsync(TestNamespace ns, TestClient client, string secret)
    {
        const string Loaded = """cd "$PASSWORDS" && [ "$(cat tls.crt tls.key ca.crt | cksum)" = "$(cat /data/tls.sum)" ] && cat tls.crt ca.crt""";
        var entries = (await ns.GetAsync("secrets", secret))!["data"]!;
        string Entry(string key) => System.Text.Encoding.UTF8.GetString(Convert.FromBase64String((string)entries[key]!));
        Task UntilPrintedAsync(string pod, string script) => ns.UntilAsync(
            async () => (await ns.ExecAsync(pod, "sh", "-c", script)).Output.Trim(), text => text == (Entry("tls.crt") + Entry("ca.crt")).Trim(), seconds: 600);

        await UntilPrintedAsync(client.Pod, "cat /tls/tls.crt /tls/ca.crt");
        foreach (var pod in await ns.ListAsync("pods", Deployments.AllPods))
            await UntilPrintedAsync(pod.Name(), Loaded);
    }

    private async Task WithoutLossAsync(TestDeployment data, TestClient client, Func<Task> change, string secret)
    {
        var writes = await client.WriteWhileAsync(async () =>
        {
            await change();
            await UntilLoadedAsync(data.Namespace, client, secret);
            await data.Namespace.UntilRolledOutAsync();
            await data.Namespace.UntilAsync("a healthy deployment", async () => (await data.RunAsync("status")).ExitCode == 0);
        });
        output.WriteLine($"{writes}");
        Assert.Equal(0, writes.Lost);
    }

    private sealed record Entries(string Certificate, string Key, string Authority)
    {
        public JsonObject ToPatch() => new() { ["stringData"] = new JsonObject { ["tls.crt"] = Certificate, ["tls.key"] = Key, ["ca.crt"] = Authority } };
    }
}
