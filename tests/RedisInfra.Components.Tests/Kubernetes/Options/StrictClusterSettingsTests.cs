using System.Text.Json.Nodes;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>The settings for a cluster that has quotas, zones, and its own Secrets, issuers and ServiceAccounts.</summary>
public sealed class StrictClusterSettingsTests
{
    private static readonly TlsSettings s_existing = new() { Enabled = true, Issuer = TlsIssuer.ExistingSecret, Source = "server" };

    [Fact]
    public async Task Every_container_can_have_a_cpu_limit_and_no_default_request_exceeds_it()
    {
        var limited = new ContainerResources { CpuLimit = "30m" };
        var platform = AllPods.Platform with
        {
            Cpu = new() { Request = "20m", Limit = "30m" },
            Resources = new() { Sentinel = limited, Exporter = limited, Proxy = limited, Jobs = limited, Form = limited },
            Sidecars = [new() { Name = "logs", Image = "logs:1", CpuLimit = "30m" }],
        };

        var containers = AllPods.TemplatesOf(await AllPods.DeployAsync(platform)).Values
            .SelectMany(pod => pod.List("containers").Concat(pod.List("initContainers")));

        Assert.All(containers.Select(container => container["resources"]!), resources =>
            Assert.Matches("^(20|30)m 30m$", $"{resources["requests"]!["cpu"]} {resources["limits"]!["cpu"]}"));
    }

    [Fact]
    public async Task The_keys_of_existing_Secrets_are_mounted_under_the_usual_names()
    {
        var settings = AllPods.Settings with
        {
            Auth = new() { ExistingSecret = "vault", PasswordKey = "main", Users = new AuthSettings().Users.Entries.Add("shop", new() { Keys = ["*"], PasswordKey = "web" }) },
            Tls = s_existing with { CaSecret = "trust", SecretKeys = new() { Certificate = "all.pem", Key = "all.pem", Authority = "root.pem" } },
        };
        string[] certificate = ["server/all.pem tls.crt", "server/all.pem tls.key", "trust/root.pem ca.crt"];

        var pods = AllPods.TemplatesOf(await AllPods.DeployAsync(AllPods.Platform, settings));

        foreach (var pod in new[] { pods["data"], pods["sentinel"], pods["form"], pods["verification"] })
        {
            Assert.Empty(certificate.Append("vault/main default").Except(FilesOf(pod, "passwords"), StringComparer.Ordinal));
            Assert.Equal(["vault/web redis-password-shop"], FilesOf(pod, "applications"));
        }

        Assert.Equal([certificate[2]], FilesOf(pods["data"], "certificate"));
        Assert.Contains(certificate[2], FilesOf(pods["backup"], "passwords"), StringComparer.Ordinal);
        Assert.Contains(certificate[2], FilesOf(pods["proxy"], "passwords"), StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_certificate_can_come_from_a_namespaced_issuer()
    {
        var tls = new TlsSettings { Enabled = true, Issuer = TlsIssuer.CertManager, Source = "team", SourceKind = CertManagerIssuerKind.Issuer };

        var issuer = Manifests(await Of("standalone", new() { Tls = tls }), "Certificate").Single()["spec"]!["issuerRef"]!;

        Assert.Equal("Issuer team", $"{issuer["kind"]} {issuer["name"]}");
    }

    [Fact]
    public async Task Pods_use_existing_accounts_and_still_get_the_pull_secrets()
    {
        var deployed = await AllPods.DeployAsync(AllPods.Platform with { ServiceAccount = "pods", BackupServiceAccount = "backups", ImagePullSecrets = ["registry"] });

        Assert.Empty(Manifests(deployed, "ServiceAccount"));
        foreach (var (component, pod) in AllPods.TemplatesOf(deployed))
        {
            Assert.Equal(component == "backup" ? "backups" : "pods", (string?)pod["spec"]!["serviceAccountName"]);
            Assert.False((bool)pod["spec"]!["automountServiceAccountToken"]!);
            Assert.Equal("registry", (string?)Assert.Single(pod.List("imagePullSecrets"))["name"]);
        }
    }

    [Fact]
    public async Task The_zone_spread_can_be_required()
    {
        var pods = AllPods.TemplatesOf(await AllPods.DeployAsync(AllPods.Platform with { ZoneSpread = Spread.Required }));

        Assert.All(new[] { pods["data"], pods["sentinel"], pods["proxy"] }.Select(pod => pod.List("topologySpreadConstraints")[0]), spread =>
            Assert.Equal("topology.kubernetes.io/zone DoNotSchedule 2", $"{spread["topologyKey"]} {spread["whenUnsatisfiable"]} {spread["minDomains"]}"));
    }

    [Fact]
    public void Settings_that_cannot_work_are_refused()
    {
        var platform = new KubernetesPlatform { ServiceAccount = "Pods", Resources = new() { Form = new() { Cpu = "1", CpuLimit = "500m" } } };
        var settings = new RedisSettings
        {
            Auth = new() { PasswordKey = "main" },
            Tls = new() { Enabled = true, SourceKind = CertManagerIssuerKind.Issuer, CaSecret = "trust", SecretKeys = new() { Key = "key.pem", Authority = "a/b" } },
        };

        var errors = DeploymentRules.Validate("orders", new StandaloneTopology(), platform, settings);

        Assert.Equal(
            [
                "auth.passwordKey", "platform.resources.form.cpuLimit", "platform.serviceAccount", "tls.caSecret", "tls.secretKeys.authority",
                "tls.secretKeys.key", "tls.sourceKind",
            ],
            errors.Select(error => error.Path).Order(StringComparer.Ordinal),
            StringComparer.Ordinal);
    }

    [Fact]
    public void An_existing_account_cannot_have_the_name_of_the_generated_one()
    {
        var platform = new KubernetesPlatform { ServiceAccount = "orders" };
        var plan = platform.Plan("orders", new() { Topology = new StandaloneTopology(), Platform = platform });

        Assert.Equal("platform.serviceAccount", Assert.Single(platform.Check(plan, new())).Path);
    }

    private static string[] FilesOf(JsonNode pod, string volume) =>
    [
        .. from source in pod.Named("volumes", volume)["projected"]!.List("sources")
           from item in source["secret"]!.List("items")
           select $"{source["secret"]!["name"]}/{item["key"]} {item["path"]}",
    ];
}
