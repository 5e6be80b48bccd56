using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;
using static RedisInfra.Cli.Tests.Manifests.ArmTemplateReader;

namespace RedisInfra.Cli.Tests.Manifests;

/// <summary>Stacks that Azure's managed Prometheus scrapes.</summary>
public sealed class ManagedPrometheusTests : IDisposable
{
    private const string RuleGroups = "Microsoft.AlertsManagement/prometheusRuleGroups";

    private readonly RenderRig _rig = new();

    [Fact]
    public async Task The_prod_stack_needs_only_kinds_that_its_new_cluster_has_and_keeps_every_alert()
    {
        var resources = Resources(await _rig.TemplateAsync(RenderRig.StackFile("prod"), "--with-secrets")).ToList();

        var manifests = Directory.GetFiles(_rig["."], "*.yaml").Select(YamlFile.Read).ToList();
        var custom = manifests.Select(m => $"{m["apiVersion"]} {m["kind"]}").Where(kind => kind.Contains("coreos.com", StringComparison.Ordinal));
        Assert.Equal(["azmonitoring.coreos.com/v1 PodMonitor", "azmonitoring.coreos.com/v1 PodMonitor"], custom);
        Assert.True((bool)resources.Single(r => TypeOf(r) == "Microsoft.ContainerService/managedClusters")["properties"]!["azureMonitorProfile"]!["metrics"]!["enabled"]!);
        Assert.Equal(2, manifests.Count(m => (string?)m["kind"] == "NetworkPolicy" && m.ToJsonString().Contains("kube-system", StringComparison.Ordinal)));

        var groups = resources.Where(r => TypeOf(r) == RuleGroups).Select(r => r["properties"]!["rules"]!.AsArray()).ToList();
        Assert.All(groups, rules => Assert.InRange(rules.Count, 1, 20));
        var alerts = Names(groups.SelectMany(rules => rules));
        Assert.Equal(0, await _rig.RunAsync(RenderRig.StackFile("prod").Replace("azurePodMonitor", "podMonitor", StringComparison.Ordinal), "--with-secrets"));
        var ofOperator = Directory.GetFiles(_rig["."], "*-prometheusrule-*.yaml").SelectMany(file => YamlFile.Read(file)["spec"]!["groups"]![0]!["rules"]!.AsArray());
        Assert.Equal(Names(ofOperator), alerts);
        Assert.Contains("events RedisCertificatesEnd", alerts);
    }

    [Fact]
    public async Task Without_secrets_the_group_on_certificates_is_left_out()
    {
        var groups = Resources(await _rig.TemplateAsync(RenderRig.StackFile("prod"))).Where(r => TypeOf(r) == RuleGroups).ToList();

        Assert.Equal(4, groups.Count);
        Assert.All(groups, group => Assert.NotEmpty(group["properties"]!["rules"]!.AsArray()));
    }

    [Fact]
    public async Task Alerts_are_evaluated_in_the_given_workspace_and_notify_the_action_groups()
    {
        var resources = Resources(await _rig.TemplateAsync(ArmStacks.Resizing)).ToList();

        Assert.DoesNotContain(resources, r => TypeOf(r) == "Microsoft.Monitor/accounts");
        var group = resources.First(r => TypeOf(r) == RuleGroups)["properties"]!;
        Assert.EndsWith("/accounts/metrics", (string?)group["scopes"]![0], StringComparison.Ordinal);
        Assert.All(group["rules"]!.AsArray(), rule =>
        {
            Assert.EndsWith("/actionGroups/oncall", (string?)rule!["actions"]![0]!["actionGroupId"], StringComparison.Ordinal);
            Assert.Matches("^PT[1-9][0-9]*M$", (string?)rule["for"]);
        });
    }

    [Theory]
    [InlineData("", "shop")]
    [InlineData(", clusterLabel: shop_eu", "shop_eu")]
    public async Task An_existing_cluster_gets_only_rule_groups_that_read_its_own_series(string label, string clusterName)
    {
        const string Workspace = "/subscriptions/0000/resourceGroups/ops/providers/Microsoft.Monitor/accounts/metrics";
        var template = await _rig.TemplateAsync($$"""
            config:
              redisinfra:cluster:
                aks:
                  { existing: true, name: shop, resourceGroup: shop, location: westeurope,
                    prometheus: { enabled: true, workspace: {{Workspace}}{{label}} } }
              redisinfra:deployments:
                cache: { topology: { kind: sentinel }, platform: { kind: kubernetes, scrape: azurePodMonitor }, monitoring: { enabled: true } }
            """);

        var groups = Resources(template).ToList();
        Assert.Equal([RuleGroups, RuleGroups], groups.Select(TypeOf));
        Assert.All(groups, group => Assert.Equal(clusterName, (string?)group["properties"]!["clusterName"]));
        Assert.DoesNotContain("[alerts-not-deployed]", _rig.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ScrapeBy.AzurePodMonitor, 2)]
    [InlineData(ScrapeBy.PodMonitor, 1)]
    public void The_rule_file_is_split_into_groups_that_Azure_accepts(ScrapeBy scrape, int count)
    {
        var platform = new KubernetesPlatform { Scrape = scrape };
        var args = new RedisArgs { Topology = new SentinelTopology(), Platform = platform, Settings = new() { Monitoring = new() { Enabled = true } } };
        var watched = platform.Watch("prod", platform.Plan("cache", args), args.Settings);

        var groups = PrometheusFiles.AlertsOf([watched])["groups"]!.AsArray();

        Assert.Equal(count, groups.DistinctBy(group => (string?)group!["name"], StringComparer.Ordinal).Count());
        Assert.Equal(PrometheusRules.Of(watched).Count(), groups.Sum(group => group!["rules"]!.AsArray().Count));
    }

    [Theory]
    [InlineData("{ aks: { location: westeurope } }", 2, "[managed-prometheus-off]")]
    [InlineData("{ context: elsewhere }", 0, "[alerts-not-deployed]")]
    public async Task A_cluster_without_the_stacks_Prometheus_is_reported(string cluster, int exitCode, string code)
    {
        Assert.Equal(exitCode, await _rig.RunAsync($$"""
            config:
              redisinfra:cluster: {{cluster}}
              redisinfra:deployments:
                cache: { topology: { kind: standalone }, platform: { kind: kubernetes, scrape: azurePodMonitor }, monitoring: { enabled: true } }
            """));
        MessageAssert.Contains($"redisinfra:deployments.cache.platform.scrape: ... {code}", _rig.Error);
    }

    [Theory]
    [InlineData("podMonitor", true)]
    [InlineData("azurePodMonitor", false)]
    public async Task Pulumi_does_not_create_a_cluster_that_would_lack_the_monitors_kind(string scrape, bool isRefused)
    {
        var error = await Record.ExceptionAsync(() => Contract.RecordedProgram.RunOnAzureAsync(
            $$"""
            { "cluster": { "aks": { "location": "westeurope", "prometheus": { "enabled": true } } },
              "defaults": { "platform": { "kind": "kubernetes", "scrape": "{{scrape}}" }, "monitoring": { "enabled": true } },
              "deployments": { "cache": { "topology": { "kind": "standalone" } } } }
            """,
            preview: true));

        Assert.Equal(isRefused, error is not null);
        if (error is not null)
            MessageAssert.Contains("redisinfra:deployments.cache.platform.scrape: podMonitor: ... [crd-missing]", error.Message);
    }

    public void Dispose() => _rig.Dispose();

    private static List<string> Names(IEnumerable<JsonNode?> rules) => [.. rules.Select(rule => $"{rule!["labels"]!["deployment"]} {rule["alert"]}").Order(StringComparer.Ordinal)];
}
