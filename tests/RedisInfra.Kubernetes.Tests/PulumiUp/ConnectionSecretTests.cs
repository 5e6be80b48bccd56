using System.Text;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A user's <c>namespaces</c> deliver its connection Secret, and keep it current.</summary>
public sealed class ConnectionSecretTests
{
    private const string Secret = "data-redis-shop";
    private const string Pod = "data-node-0";

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task Pulumi_delivers_rotates_and_deletes_the_Secret_without_a_restart()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        await using var shop = await TestNamespace.CreateAsync();
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            (await data.UpAsync(Stacks.Of(Stacks.Standalone))).AssertPrints("[no-application-admitted]");
            var pod = (await ns.GetAsync("pods", Pod))!.Uid();

            await shop.KubectlAsync("create", "secret", "generic", Secret, "--from-literal=REDIS_URL=mine");
            var refused = await data.UpFailsAsync(StackWith($"{shop.Name}, {shop.Name}-typo"));
            refused.AssertPrints("[object-exists]", "[namespace-missing]");
            Assert.Equal("mine", await UrlAsync(shop));
            Assert.DoesNotContain("shop", await ns.RedisCliAsync(Pod, "ACL", "USERS"), StringComparison.Ordinal);

            await shop.KubectlAsync("delete", "secret", Secret);
            await data.UpAsync(StackWith(shop.Name));
            var first = await UrlAsync(shop);
            Assert.Equal("shop", await LogInAsync(ns, first));
            await data.Pulumi.Succeeds("up", "--yes", "--expect-no-changes");

            (await data.RunAsync("rotate", "--user", "shop", "--grace", "0s")).AssertPrints("`envFrom`");
            Assert.Equal("shop", await LogInAsync(ns, await UrlAsync(shop)));
            Assert.NotEqual("shop", await LogInAsync(ns, first));

            await shop.KubectlAsync("delete", "secret", Secret);
            (await data.RunAsync("drift")).AssertPrints("[object-missing]");
            (await data.Pulumi.UpFails()).AssertPrints("[object-missing]");
            await data.Pulumi.Up("--refresh");

            var job = Assert.Single(await ns.ListAsync("jobs")).Uid();
            await data.UpWithPlanAsync(StackWith(ns.Name, ", rotation: 1"));
            Assert.Null(await shop.GetAsync("secrets", Secret));
            Assert.Equal("shop", await LogInAsync(ns, await UrlAsync(ns)));
            Assert.Equal(job, Assert.Single(await ns.ListAsync("jobs")).Uid());

            await data.UpAsync(Stacks.Of(Stacks.Standalone));
            Assert.Null(await ns.GetAsync("secrets", Secret));
            Assert.DoesNotContain("shop", await ns.RedisCliAsync(Pod, "ACL", "USERS"), StringComparison.Ordinal);
            Assert.Equal(pod, (await ns.GetAsync("pods", Pod))!.Uid());
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_failed_update_leaves_the_Secret_and_a_TLS_step_changes_it()
    {
        await using var data = await PulumiDeployment.CreateAsync();
        await using var shop = await TestNamespace.CreateAsync();
        var ns = data.Namespace;
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.UpAsync(StackWith(shop.Name));
            var first = await UrlAsync(shop);

            // A change of the namespaces runs no form Job, so the checks find this directive changed.
            var planned = (await ns.RedisCliAsync(Pod, "CONFIG", "GET", "maxmemory")).Split('\n')[1];
            await ns.RedisCliAsync(Pod, "CONFIG", "SET", "maxmemory", "0");
            (await data.UpFailsAsync(StackWith(ns.Name))).AssertPrints("[verification-failed]");
            Assert.Equal(first, await UrlAsync(shop));
            Assert.Null(await ns.GetAsync("secrets", Secret));
            await ns.RedisCliAsync(Pod, "CONFIG", "SET", "maxmemory", planned);

            await data.UpAsync(StackWith(shop.Name, tls: "enabled: true, mode: allow, port: 6479"));
            Assert.Equal(first, await UrlAsync(shop));
            await data.UpAsync(StackWith(shop.Name, tls: "enabled: true, mode: prefer, port: 6479"));
            Assert.StartsWith("rediss://", await UrlAsync(shop), StringComparison.Ordinal);
            Assert.Equal("shop", await LogInAsync(ns, await UrlAsync(shop), await ValueAsync(shop, "REDIS_CA")));
        });
    }

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_rendered_Secret_is_rotated_too()
    {
        await using var data = await TestDeployment.CreateAsync();
        await using var shop = await TestNamespace.CreateAsync();
        await data.DeployAsync(StackWith(shop.Name));
        var first = await UrlAsync(shop);

        ChildProcess.AssertSucceeded(await data.RunAsync("rotate", "--user", "shop"), ["rotate"]);

        Assert.NotEqual(first, await UrlAsync(shop));
        Assert.Equal("shop", await LogInAsync(data.Namespace, await UrlAsync(shop)));
        ChildProcess.AssertSucceeded(await data.RunAsync("drift"), ["drift"]);
    }

    private static string StackWith(string namespaces, string more = "", string tls = "enabled: false") =>
        Stacks.Of(Stacks.Standalone, $"{Stacks.Small}, tls: {{ {tls} }}, auth: {{ users: {{ shop: {{ keys: [\"*\"], namespaces: [{namespaces}]{more} }} }} }}");

    private static Task<string> UrlAsync(TestNamespace ns) => ValueAsync(ns, "REDIS_URL");

    private static async Task<string> ValueAsync(TestNamespace ns, string key) =>
        Encoding.UTF8.GetString(Convert.FromBase64String((string)(await ns.GetAsync("secrets", Secret))!["data"]![key]!));

    /// <summary>Writes a key with the URL. Returns the value that it reads back, which is the user's name, or an error.</summary>
    private static async Task<string> LogInAsync(TestNamespace ns, string url, string authority = "")
    {
        const string Script = """
            printf %s "$2" >"$NODE_HOME/test-ca.crt"
            printf 'SET name shop\nGET name\n' | redis-cli --no-auth-warning ${2:+--cacert "$NODE_HOME/test-ca.crt"} -u "$1" | tail -n 1
            """;
        return (await ns.ExecAsync(Pod, "sh", "-c", Script, "sh", url, authority)).Output.Trim();
    }
}
