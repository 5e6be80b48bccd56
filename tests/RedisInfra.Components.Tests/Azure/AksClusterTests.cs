using System.Collections.Immutable;
using System.Text;
using Pulumi;
using Pulumi.Testing;
using Pair = RedisInfra.Components.Tests.Azure.RulePair<RedisInfra.Components.AksSettings>;

namespace RedisInfra.Components.Tests.Azure;

/// <summary>The rules for the settings of an AKS cluster, and the resources that its component registers.</summary>
public sealed class AksClusterTests
{
    private const string Config = "apiVersion: v1\nkind: Config\n";

    private static readonly AksSettings s_valid = new() { Location = "westeurope", AuthorizedRanges = ["203.0.113.0/24"] };

    private static readonly AksSettings s_resizing = s_valid with { User = new() { Name = "redis2" }, Retiring = new() };

    private static readonly AksBackups s_backups = new() { Enabled = true };

    private static readonly Pair[] s_pairs =
    [
        new("K1", "name", s_valid with { Name = "-redis" }, s_valid),
        new("K1", "name", s_valid with { Name = new('a', 30) }, s_valid with { Name = new('a', 29) }),
        new("K1", "name", s_valid with { ResourceGroup = new string('g', 61) }, s_valid with { ResourceGroup = new string('g', 61), Existing = true }),
        OfRanges(["10.0.0.0/8"], ["20.0.0.0/8"]),
        OfRanges(["172.20.1.1"], ["172.32.1.1"]),
        OfRanges(["100.64.0.0/16"], ["0.0.0.0/0"]),
        OfRanges(["2603:1030::/32"], ["0.0.0.0/32"]),
        OfRanges(["336660481"], ["20.17.8.1"]),
        OfRanges(["20.1/16"], ["20.1.0.0/16"]),
        OfRanges([.. Enumerable.Range(0, 201).Select(i => $"20.0.0.{i}")], [.. Enumerable.Range(0, 200).Select(i => $"20.0.0.{i}")]),
        new("K11", "prometheus.actionGroups", Notifying(6), Notifying(5)),
        new("K18", "tags", Tagged("cost/centre"), Tagged("cost-centre")),
        new("K18", "tags", Tagged(new string('k', 129)) with { Backups = s_backups }, Tagged(new string('k', 129))),
        new("K18", "tags", Tagged(Enumerable.Range(0, 50).Select(i => $"t{i}")), Tagged(Enumerable.Range(0, 49).Select(i => $"t{i}"))),
        new("K2", "location", s_valid with { Location = "" }, s_valid),
        new("K2", "resourceGroup", new() { Existing = true }, new() { Existing = true, ResourceGroup = "shared" }),
        new("K3", "version", s_valid with { Version = "latest" }, s_valid with { Version = "1.34" }),
        new("K3", "version", s_valid with { Version = "1.34.2" }, s_valid with { Version = "1.34" }),
        new("K3", "version", s_valid with { Version = "1.34.2" }, s_valid with { Version = "1.34.2", Upgrades = AksUpgrades.None }),
        new("K3", "version", s_valid with { Version = "1.34", Upgrades = AksUpgrades.Stable }, s_valid with { Upgrades = AksUpgrades.Stable }),
        new(
            "K3",
            "version",
            s_valid with { Version = "1.34", Upgrades = AksUpgrades.Rapid },
            s_valid with { Version = "1.34", Upgrades = AksUpgrades.None }),
        new("K4", "system", s_valid with { System = new() { Min = 5, Max = 3 } }, s_valid),
        new("K4", "user", s_valid with { User = new() { Zones = [1, 4] } }, s_valid),
        new("K5", "user", s_valid with { User = new() { Zones = [1] } }, s_valid),
        new("K6", "subnet", s_valid with { Subnet = "nodes" }, s_valid with { Subnet = AzureSamples.Subnet }),
        new("K6", "workspace", s_valid with { Workspace = "logs" }, s_valid with { Workspace = AzureSamples.Identity }),
        new("K7", "authorizedRanges", s_valid with { AuthorizedRanges = ["home"] }, s_valid),
        new("K7", "authorizedRanges", s_valid with { AuthorizedRanges = [] }, s_valid),
        new("K8", "adminGroups", s_valid with { AdminGroups = ["admins"] }, s_valid with { AdminGroups = ["6f9619ff-8b86-d011-b42d-00c04fc964ff"] }),
        new("K9", "maintenance", s_valid with { Maintenance = new() { Hours = 2 } }, s_valid),
        new("K4", "retiring", s_resizing with { Retiring = new() { Min = 0 } }, s_resizing),
        new(
            "K8",
            "localAccounts",
            s_valid with { LocalAccounts = false },
            s_valid with { LocalAccounts = false, AdminGroups = ["6f9619ff-8b86-d011-b42d-00c04fc964ff"] }),
        new("K8", "localAccounts", s_valid with { LocalAccounts = false }, s_valid with { LocalAccounts = false, AzureRbac = true }),
        new("K8", "azureRbac", s_valid with { Existing = true, AzureRbac = true }, s_valid with { AzureRbac = true }),
        new("K10", "system.name", s_valid with { System = new() { Name = "core" } }, s_valid),
        new("K10", "user.name", s_valid with { User = new() { Name = "Redis-2" } }, s_resizing),
        new("K10", "user.name", s_valid with { User = new() { Name = "system" } }, s_resizing),
        new("K10", "user.name", s_valid with { Retiring = new() { Name = "redis" } }, s_resizing),
        new("K10", "retiring.name", s_resizing with { Retiring = new() { Name = "" } }, s_resizing),
        new("K10", "user.zones", s_resizing with { User = s_resizing.User with { Zones = [1, 2] } }, s_resizing),
        new("K10", "retiring", s_resizing with { Existing = true }, s_resizing),
        new(
            "K11",
            "prometheus.workspace",
            s_valid with { Existing = true, Prometheus = new() { Enabled = true } },
            s_valid with { Existing = true, Prometheus = new() { Enabled = true, Workspace = AzureSamples.Identity } }),
        new("K11", "prometheus", s_valid with { Prometheus = new() { Workspace = AzureSamples.Identity } }, s_valid),
        new("K11", "prometheus.workspace", s_valid with { Prometheus = new() { Enabled = true, Workspace = "metrics" } }, s_valid),
        new("K11", "prometheus.actionGroups", s_valid with { Prometheus = new() { Enabled = true, ActionGroups = ["oncall"] } }, s_valid),
        new("K2", "location", new() { Existing = true, Backups = s_backups }, s_valid with { Existing = true, Backups = s_backups }),
        OfBackups("K15", "backups", new() { Name = "shopredis" }, s_backups),
        OfBackups("K15", "backups.name", s_backups with { Name = "shop-redis" }, s_backups with { Name = "shopredis" }),
        OfBackups("K15", "backups.storage", s_backups with { Storage = AzureSamples.Subnet }, s_backups with { Storage = AccountIn("vault") }),
        OfBackups("K15", "backups.registry", s_backups with { Registry = "shop" }, s_backups with { Registry = "shop.azurecr.io" }),
        OfBackups("K15", "backups.registryHasAbac", s_backups with { RegistryHasAbac = true }, s_backups),
        OfBackups("K15", "backups.identity", s_backups with { Identity = AzureSamples.Subnet }, s_backups),
        OfBackups("K15", "backups.readers", s_backups with { Readers = ["ops"] }, s_backups with { Readers = [$"{Guid.Empty}"] }),
        OfBackups("K15", "backups.readers", s_backups with { Readers = [$"{Guid.Empty}"], AssignRoles = false }, s_backups),
        OfBackups("K15", "backups.resourceGroup", s_backups with { ResourceGroup = "vault", Storage = AccountIn("vault") }, s_backups),
        OfBackups("K15", "backups", new() { Lock = true }, s_backups with { Lock = true }),
        OfBackups("K15", "backups.location", s_backups with { Location = "North Europe" }, s_backups with { Location = "northeurope" }),
        OfBackups("K15", "backups.location", s_backups with { Location = "northeurope", Storage = AccountIn("vault") }, s_backups),
        OfBackups("K16", "backups.resourceGroup", s_backups with { ResourceGroup = "Redis-Group" }, s_backups with { ResourceGroup = "vault" }),
        OfBackups("K16", "backups.storage", s_backups with { Storage = AccountIn("redis-group") }, s_backups with { Storage = AccountIn("vault") }),
    ];

    public static TheoryData<int> Pairs => [.. Enumerable.Range(0, s_pairs.Length)];

    [Theory]
    [MemberData(nameof(Pairs))]
    public void Each_rule_refuses_its_invalid_example_and_accepts_its_valid_one(int pair) => RuleTable.AssertPair(AksRules.All, s_pairs[pair]);

    [Fact]
    public void Every_rule_has_a_test_pair() => RuleTable.AssertEveryRuleIsTested(AksRules.All, s_pairs);

    [Theory]
    [InlineData("redis_prod", "redis-prod")]
    [InlineData("a1234567890123456789012345678901234567890123456789012-4567890", "a1234567890123456789012345678901234567890123456789012")]
    public async Task The_DNS_prefix_is_a_valid_host_name(string name, string prefix)
    {
        var (mocks, _) = await DeployAsync(s_valid with { Name = name, ResourceGroup = "g" }, preview: false);
        Assert.Equal(prefix, Assert.Single(mocks.OfType("containerservice:ManagedCluster")).Inputs["dnsPrefix"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_resources_match_the_snapshot(bool preview)
    {
        var (mocks, _) = await DeployAsync(
            s_valid with
            {
                Subnet = AzureSamples.Subnet,
                Workspace = "/subscriptions/0000/workspaces/logs",
                Tags = s_valid.Tags.Entries.Add("team", "platform"),
            },
            preview);
        if (preview)
        {
            Assert.DoesNotContain(mocks.Calls, c => c.Token!.Contains("Credentials", StringComparison.Ordinal));
        }

        Snapshot.Matches(GraphText.Of(mocks), preview ? "aks.preview.verified.txt" : "aks.verified.txt");
    }

    [Fact]
    public async Task The_kubeconfig_is_secret_and_waits_for_the_nodes()
    {
        var (mocks, cluster) = await DeployAsync(s_valid, preview: false);
        Assert.True(await Output.IsSecretAsync(cluster.Kubeconfig));
        Assert.Equal(Config, await Deployed.Value(cluster.Kubeconfig));
        Assert.Contains(mocks.OfType("containerservice:AgentPool"), p => Equals(p.Inputs["mode"], "User"));
    }

    [Fact]
    public async Task For_an_existing_cluster_only_the_kubeconfig_is_fetched()
    {
        var (mocks, cluster) = await DeployAsync(new() { Existing = true, Name = "shared", ResourceGroup = "platform" }, preview: false);
        Assert.DoesNotContain(mocks.Resources, r => r.Type!.StartsWith("azure-native:", StringComparison.Ordinal));
        Assert.Equal(Config, await Deployed.Value(cluster.Kubeconfig));
        Assert.Equal("shared", Assert.Single(mocks.Calls).Args["resourceName"]);
        Assert.Equal("aks/platform/shared", cluster.ClusterIdentifier);
    }

    [Fact]
    public async Task All_invalid_settings_are_reported_in_one_error()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => DeployAsync(new() { Name = "-", Version = "1" }, preview: false));
        MessageAssert.Verify("aks.Settings.Name: -: ... (K1)", error.Message);
        MessageAssert.Verify("aks.Settings.Location: ... (K2)", error.Message);
        MessageAssert.Verify("aks.Settings.Version: 1: ... (K3)", error.Message);
    }

    private static Pair OfBackups(string rule, string path, AksBackups refused, AksBackups accepted) =>
        new(rule, path, s_valid with { Backups = refused }, s_valid with { Backups = accepted });

    private static Pair OfRanges(ImmutableArray<string> refused, ImmutableArray<string> accepted) =>
        new("K7", "authorizedRanges", s_valid with { AuthorizedRanges = refused }, s_valid with { AuthorizedRanges = accepted });

    private static AksSettings Notifying(int groups) =>
        s_valid with { Prometheus = new() { Enabled = true, ActionGroups = [.. Enumerable.Repeat(AzureSamples.Identity, groups)] } };

    private static AksSettings Tagged(params IEnumerable<string> names) =>
        s_valid with { Tags = names.ToImmutableSortedDictionary(name => name, _ => "value", StringComparer.Ordinal) };

    private static string AccountIn(string group) => $"/subscriptions/0000/resourceGroups/{group}/providers/Microsoft.Storage/storageAccounts/shop";

    private static async Task<(AzureMocks Mocks, AksCluster Cluster)> DeployAsync(AksSettings settings, bool preview)
    {
        AksCluster? cluster = null;
        var mocks = new AzureMocks(preview);
        mocks.Existing["listManagedClusterUserCredentials"] = ImmutableDictionary<string, object>.Empty.Add(
            "kubeconfigs", ImmutableArray.Create<object>(ImmutableDictionary<string, object>.Empty
                .Add("name", "clusterUser").Add("value", Convert.ToBase64String(Encoding.UTF8.GetBytes(Config)))));
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = preview }, () =>
        {
            cluster = new AksCluster("aks", new AksClusterArgs { Settings = settings });
        });
        return (mocks, cluster!);
    }
}
