using Pulumi;
using Pulumi.Testing;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>A component in a user's own program gets the production rules as a stack file does.</summary>
public sealed class ProductionComponentTests
{
    [Fact]
    public async Task Every_breach_is_refused_with_its_path_but_only_in_production()
    {
        static Redis Orders(bool production) => new("orders", new RedisArgs
        {
            Topology = new StandaloneTopology(),
            Platform = new DockerPlatform(),
            Settings = new()
            {
                Auth = new() { Enabled = false },
                Persistence = new() { Mode = PersistenceMode.None },
                Verification = new() { Drills = [DrillKind.Graceful, DrillKind.Crash] },
            },
            Production = production,
        });

        await Run(() => Orders(production: false));
        var error = await Assert.ThrowsAnyAsync<Exception>(() => Run(() => Orders(production: true)));

        Assert.All(
            [
                "Settings.Auth.Enabled: false",
                "Settings.Tls.Enabled: false",
                "Settings.Persistence.Mode: none",
                "Topology: standalone",
                "Settings.Monitoring.Enabled: false",
                "Settings.Verification.Drills: crash",
            ],
            setting => MessageAssert.Contains($"orders.{setting}: ... [production-rule]", error.Message));
        Assert.DoesNotContain("drills: graceful", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_example_in_the_manual_meets_the_rules()
    {
        var redis = await Run(() =>
        {
            var orders = new Redis("orders", new RedisArgs
            {
                Topology = new SentinelTopology(),
                Platform = new DockerPlatform(),
                Settings = new RedisSettings
                {
                    Tls = new TlsSettings { Enabled = true },
                    Monitoring = new MonitoringSettings { Enabled = true },
                    Backup = new() { Schedule = "0 3 * * *", To = new() { Directory = "backups" } },
                },
                Production = true,
            });
            return orders;
        });

        Assert.True((await Deployed.Value(redis.Running)).IsProduction);
    }

    [Theory]
    [InlineData("prod", null, true)]
    [InlineData("shop-prod", null, true)]
    [InlineData("products", null, false)]
    [InlineData("prod", false, false)]
    public async Task The_stacks_name_decides_unless_the_argument_does(string stack, bool? production, bool isRefused)
    {
        Task<Redis> Deploy() =>
            Run(() => new("orders", new RedisArgs { Topology = new StandaloneTopology(), Platform = new KubernetesPlatform(), Production = production }), stack);

        if (isRefused)
        {
            var error = await Assert.ThrowsAnyAsync<Exception>(Deploy);
            MessageAssert.Contains("orders.Settings.Tls.Enabled: ... [production-rule]", error.Message);
            MessageAssert.Contains($"orders.Production: ... {stack} ... `Production = false`", error.Message);
        }
        else
        {
            Assert.False((await Deployed.Value((await Deploy()).Running)).IsProduction);
        }
    }

    [Theory]
    [InlineData("shop-prod", null, "aks.Settings.AuthorizedRanges: ... [production-rule]")]
    [InlineData("blue", true, "aks.Settings.AuthorizedRanges: ... [production-rule]")]
    [InlineData("prod", false, null)]
    [InlineData("blue", null, null)]
    public async Task An_open_AKS_cluster_is_refused_in_production(string stack, bool? production, string? refusal)
    {
        var error = await Record.ExceptionAsync(() => Azure.AksDeployed.Of(Azure.AksDeployed.Settings, stack: stack, production: production));

        Assert.True(refusal is null ? error is null : MessageAssert.Has(refusal, error?.Message), error?.Message);
    }

    [Fact]
    public async Task An_AKS_cluster_may_take_its_ranges_or_its_groups_from_outputs()
    {
        var open = Azure.AksDeployed.Settings;
        var limited = await Azure.AksDeployed.Of(open with { AuthorizedRanges = [Output.Create("20.1.2.3")] }, stack: "prod");
        var withEntra = await Azure.AksDeployed.Of(open with { AdminGroups = [Output.Create("6f9619ff-8b86-d011-b42d-00c04fc964ff")] }, stack: "prod");

        Assert.Contains("apiServerAccessProfile", limited.Inputs("aks-cluster").Keys);
        Assert.Equal(true, withEntra.Inputs("aks-cluster")["disableLocalAccounts"]);
    }

    [Fact]
    public void Advice_is_on_by_default() =>
        Assert.True(new RedisArgs { Topology = new StandaloneTopology(), Platform = new DockerPlatform() }.Advise && new AksClusterArgs().Advise);

    private static async Task<Redis> Run(Func<Redis> program, string stack = "stack")
    {
        Redis? redis = null;
        await Deployment.TestAsync(new RecordingMocks(), new TestOptions { IsPreview = false, StackName = stack }, () => { redis = program(); });
        return redis!;
    }
}
