using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The resources and outputs for ACL users on each platform.</summary>
public sealed partial class UsersGraphTests
{
    private static readonly AuthSettings s_auth = With("shop", "billing") with { DisabledCommands = ["eval"] };

    public static TheoryData<string> Platforms => ["local", "docker", "kubernetes"];

    [Theory]
    [MemberData(nameof(Platforms))]
    public async Task Each_user_has_its_own_password_and_connection_outputs(string platform)
    {
        var redis = (await Of(platform, s_auth)).Redis;
        Assert.Equal(["billing", "shop"], redis.Users.Keys);
        var (shop, primary) = (redis.Users["shop"], redis.Plan.PrimaryService ?? redis.Plan.Nodes[0].Address);
        Assert.Equal("secret-of-orders-user.shop-password", await Deployed.Value(shop.Password));
        Assert.Contains(
            ",serviceName=mymaster,user=shop,configChannel=,tiebreaker=,password=secret-of-orders-user.shop-password,abortConnect=false",
            await Deployed.Value(shop.ConnectionString),
            StringComparison.Ordinal);
        Assert.Equal($"redis://shop:secret-of-orders-user.shop-password@{primary}", await Deployed.Value(shop.Uri));
        Assert.Equal(
            [
                "REDIS_HOST", "REDIS_PASSWORD", "REDIS_PORT", "REDIS_TLS", "REDIS_URL", "REDIS_USERNAME",
                "SENTINEL_ADDRS", "SENTINEL_MASTER_NAME", "SENTINEL_PASSWORD", "SENTINEL_USERNAME",
            ],
            shop.Variables.Keys);
        Assert.Equal("shop", await Deployed.Value(shop.Variables["REDIS_USERNAME"]));
        Assert.True(await Output.IsSecretAsync(shop.Password));
        Assert.True(await Output.IsSecretAsync(shop.ConnectionString));
        Assert.True(await Output.IsSecretAsync(shop.Uri));
        Assert.True(await Output.IsSecretAsync(shop.Variables["REDIS_URL"]));
        Assert.True(await Output.IsSecretAsync(shop.Variables["REDIS_PASSWORD"]));
        Assert.True(await Output.IsSecretAsync(shop.Variables["SENTINEL_PASSWORD"]));
        Assert.Equal("shop", await Deployed.Value(shop.Variables["SENTINEL_USERNAME"]));
        Assert.False(await Output.IsSecretAsync(shop.Variables["REDIS_USERNAME"]));
        Assert.Equal("secret-of-orders-user.billing-password", (await Deployed.Value(redis.Running)).Users!["billing"].Password);
    }

    [Theory]
    [MemberData(nameof(Platforms))]
    public async Task User_passwords_appear_only_in_secret_inputs(string platform)
    {
        var deployed = await Of(platform, s_auth);
        Assert.All(
            deployed.Mocks.Resources.Where(r => !r.Type!.EndsWith(":Secret", StringComparison.Ordinal)),
            resource => Assert.All(
                resource.Inputs.Where(i => i.Key is not ("stdin" or "uploads")),
                input => Assert.DoesNotContain("secret-of", GraphText.Of(input.Value), StringComparison.Ordinal)));
    }

    [Fact]
    public async Task The_Docker_resources_match_the_snapshot() =>
        Snapshot.Matches(GraphText.Of(await Of("docker", s_auth)), "users.docker.verified.txt");

    [Fact]
    public async Task The_Kubernetes_resources_match_the_snapshot()
    {
        var resources = (await Of("kubernetes", s_auth)).Mocks.Resources
            .Where(r => r.Name != "orders-scripts" && r.Type!.Split(':')[^1] is "StatefulSet" or "Job" or "Secret" or "ConfigMap")
            .OrderBy(r => r.Name, StringComparer.Ordinal).ThenBy(r => r.Type, StringComparer.Ordinal);
        var text = string.Concat(resources.Select(r => $"{r.Type} {r.Name}\n" + string.Concat(
            r.Inputs.OrderBy(i => i.Key, StringComparer.Ordinal).Select(i => $"  {i.Key} = {GraphText.Of(i.Value)}\n"))));
        text = text.Replace(ScriptPacker.MountedReconciler, "[script]", StringComparison.Ordinal);
        Snapshot.Matches(JobRevision().Replace(text, "revision: HASH"), "users.kubernetes.verified.txt");
    }

    [Fact]
    public async Task Adding_or_removing_a_user_restarts_no_pod()
    {
        var before = PodsOf(await Of("kubernetes", s_auth));
        Assert.Equal(before, PodsOf(await Of("kubernetes", With("shop", "billing", "third") with { DisabledCommands = ["eval"] })));
        Assert.Equal(before, PodsOf(await Of("kubernetes", With("shop") with { DisabledCommands = ["eval"] })));
        static IEnumerable<string> PodsOf(Deployed deployed) =>
            KubernetesGraph.Manifests(deployed, "StatefulSet").Select(s => s["spec"]!["template"]!.ToJsonString());
    }

    [Fact]
    public async Task Adding_the_first_users_replaces_no_container()
    {
        var before = NodesOf(await Of("docker", new()));
        Assert.Equal(before, NodesOf(await Of("docker", s_auth)));
        static IEnumerable<string> NodesOf(Deployed deployed) => deployed.Mocks.OfType("docker:index/container:Container")
            .Where(c => c.Inputs.ContainsKey("healthcheck")).OrderBy(c => c.Name, StringComparer.Ordinal).Select(c => GraphText.Of(c.Inputs));
    }

    [Fact]
    public async Task On_Docker_any_change_to_users_is_applied()
    {
        async Task<string> Of(AuthSettings auth) =>
            GraphText.Of((await UsersGraphTests.Of("docker", auth)).Mocks.Resources.Single(r => r.Name == "orders-secrets").Inputs);
        var before = await Of(s_auth);
        Assert.Equal(before, await Of(s_auth));
        Assert.NotEqual(before, await Of(With("shop") with { DisabledCommands = ["eval"] }));
        Assert.NotEqual(before, await Of(s_auth with { DisabledCommands = ["eval", "substr"] }));
        Assert.NotEqual(before, await Of(s_auth with { Users = s_auth.Users.Entries.SetItem("shop", new() { Keys = ["*"] }) }));
    }

    [Fact]
    public async Task An_existing_Secret_also_holds_the_user_passwords()
    {
        var deployed = await Of("kubernetes", s_auth with { ExistingSecret = "shop-redis" });
        Assert.DoesNotContain(deployed.Mocks.Resources, r => r.Name!.Contains("user.", StringComparison.Ordinal));
        Assert.All(KubernetesGraph.PodOwners(deployed), workload => Assert.Equal(
            "shop-redis",
            (string?)workload["spec"]!["template"]!["spec"]!["volumes"]!.AsArray()
                .Single(v => (string?)v!["name"] == "applications")!["secret"]!["secretName"]));
        Assert.DoesNotContain("password=", await Deployed.Value(deployed.Redis.Users["shop"].ConnectionString), StringComparison.Ordinal);
        Assert.DoesNotContain("REDIS_PASSWORD", deployed.Redis.Users["shop"].Variables.Keys);
    }

    private static AuthSettings With(params string[] users) => new()
    {
        Users = users.ToImmutableSortedDictionary(u => u, u => new UserSettings { Keys = [$"{u}:*"] }, StringComparer.Ordinal),
    };

    private static Task<Deployed> Of(string platform, AuthSettings auth) => Deployed.Of(new SentinelTopology(), new() { Auth = auth }, platform: platform switch
    {
        "docker" => new DockerPlatform().In("/", "dev"),
        "kubernetes" => new KubernetesPlatform(),
        _ => null,
    });

    [GeneratedRegex("revision: [0-9a-f]{16}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex JobRevision();
}
