using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using RedisInfra.Operations;
using RedisInfra.Topology;
using static RedisInfra.Components.Tests.KubernetesGraph;

namespace RedisInfra.Components.Tests;

/// <summary>The resources, outputs and rules of <c>platform.service.domain</c>.</summary>
public sealed class GatewayTests
{
    private static readonly ServiceSettings s_service = new() { Type = ServiceAccess.NodePort, Domain = "redis.example.com" };
    private static readonly KubernetesPlatform s_on = new() { Service = s_service };
    private static readonly RedisSettings s_settings = Monitored with
    {
        Tls = new() { Enabled = true },
        Networking = new() { Allow = ["10.20.0.0/16"] },
    };

    [Theory]
    [InlineData("standalone", "orders-node-0")]
    [InlineData("replication 1", "orders-primary", 30000)]
    [InlineData("sentinel 2 3", "orders-primary", 30000)]
    [InlineData("cluster 3 1", "orders-shard-0-0")]
    public async Task It_adds_outputs_and_changes_neither_the_pods_nor_the_outputs_inside(string size, string entry, int port = 30010)
    {
        var (closed, open) = (await Of(size, s_settings), await Of(size, s_settings, s_on));

        Assert.Equal(string.Concat(Manifests(closed, "StatefulSet")), string.Concat(Manifests(open, "StatefulSet")));
        Assert.Equal(await Deployed.Value(closed.Redis.ConnectionString), await Deployed.Value(open.Redis.ConnectionString));
        Assert.Null(closed.Redis.External);
        Assert.EndsWith($"@{entry}.redis.example.com:{port}", await Deployed.Value(open.Redis.External!.Uri));
        Assert.Equal(open.Redis.Variables.Keys.Where(name => name != "REDIS_SEED"), open.Redis.External.Variables.Keys);
        Assert.Equal("orders-gateway", (string?)Exposed(open)["metadata"]!["name"]);
        Assert.Equal(size is not "cluster 3 1", $"{Exposed(open)}".Contains("tcp-primary", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_pod_keeps_its_port_when_the_cluster_grows_and_while_its_shard_drains()
    {
        async Task<HashSet<string>> PortsAsync(string size, int draining = 0)
        {
            var service = Exposed(await Of(size, s_settings, s_on with { DrainingShards = draining }));
            return [.. service["spec"]!["ports"]!.AsArray().Select(port => $"{port!["name"]} {port["nodePort"]}")];
        }

        var large = await PortsAsync("cluster 4 2");
        Assert.Contains("tcp-shard-3-2 30030", large);
        Assert.ProperSubset(large, await PortsAsync("cluster 3 1"));
        Assert.Equal(large, await PortsAsync("cluster 3 2", draining: 1));
    }

    [Fact]
    public async Task One_load_balancer_serves_all_names_and_cert_manager_covers_them()
    {
        var settings = s_settings with { Tls = new() { Enabled = true, Issuer = TlsIssuer.CertManager, Source = "team" } };
        var platform = s_on with { Service = s_service with { Type = ServiceAccess.LoadBalancer }, PrimaryService = new() { Enabled = true } };

        var deployed = await Of("sentinel 2 3", settings, platform);

        var names = (string)Exposed(deployed)["metadata"]!["annotations"]!["external-dns.alpha.kubernetes.io/hostname"]!;
        Assert.Equal(7, names.Split(',').Length);
        Assert.Equal("10.20.0.0/16", (string?)Exposed(deployed)["spec"]!["loadBalancerSourceRanges"]![0]);
        Assert.Contains("*.redis.example.com", $"{Manifests(deployed, "Certificate").Single()}");
        Assert.Contains("30012", $"{Manifests(deployed, "NetworkPolicy").Single()}");
        Assert.EndsWith("@orders-primary.redis.example.com:30000", await Deployed.Value(deployed.Redis.External!.Uri));
        Assert.Empty(Manifests(deployed, "DaemonSet"));
    }

    [Theory]
    [InlineData(null, "")]
    [InlineData("cache.example.com", "cache.example.com,")]
    public async Task Every_version_of_external_dns_finds_the_names_and_the_user_keeps_theirs(string? own, string kept)
    {
        const string Current = "external-dns.kubernetes.io/hostname";
        var service = own is null ? s_service : s_service with { Annotations = s_service.Annotations.Entries.Add(Current, own) };

        var deployed = await Of("sentinel 2 3", s_settings, s_on with { Service = service });

        var annotations = Exposed(deployed)["metadata"]!["annotations"]!;
        Assert.Equal($"{kept}{annotations["external-dns.alpha.kubernetes.io/hostname"]}", $"{annotations[Current]}");
    }

    [Theory]
    [InlineData("standalone", null, "haproxy:")]
    [InlineData("replication 1", "public", "haproxy: ca.crt gateway.crt gateway.crt.key")]
    [InlineData("sentinel 2 3", null, "haproxy:; node: ca.crt tls.crt tls.key")]
    [InlineData("cluster 3 1", null, "node: ca.crt tls.crt tls.key")]
    [InlineData("cluster 3 1", "public", "node: ca.crt gateway.crt gateway.crt.key")]
    public async Task Only_ports_that_name_nodes_get_the_script_and_a_container_has_only_the_keys_that_it_needs(
        string size, string? secret, string expected)
    {
        var deployed = await Of(size, s_settings, s_on with { Service = s_service with { CertificateSecret = secret } });
        var pod = Manifests(deployed, "DaemonSet").Single()["spec"]!["template"]!["spec"]!;

        string Describe(JsonNode? container)
        {
            var files =
                from mount in container!["volumeMounts"]!.AsArray()
                join volume in pod["volumes"]!.AsArray() on $"{mount!["name"]}" equals $"{volume!["name"]}"
                from source in volume!["projected"]?["sources"]!.AsArray() ?? []
                from item in source!["secret"]!["items"]!.AsArray()
                select $" {item!["path"]}";
            var program = $"{container["image"]}".Split('/', ':')[^2];
            return $"{program}:{string.Concat(files.Order(StringComparer.Ordinal))}";
        }

        Assert.Equal(expected, string.Join("; ", pod["containers"]!.AsArray().Select(Describe)));
        Assert.Equal(secret is null, deployed.Redis.External!.Variables.ContainsKey("REDIS_CA"));
        Assert.Contains("REDIS_CA", deployed.Redis.Variables.Keys);
    }

    [Fact]
    public async Task Each_container_takes_a_fleet_outlasts_a_health_probe_and_is_restarted_if_it_does_not_answer()
    {
        var deployed = await Of("sentinel 2 3", s_settings, s_on);

        var files = Manifests(deployed, "ConfigMap").Single(map => $"{map["metadata"]!["name"]}" == "orders-gateway")["data"]!;
        var limit = (int)JsonNode.Parse($"{files["settings.json"]}")!["maxConnections"]!;
        Assert.InRange(limit, 5000, 10_000);
        Assert.Contains($"fe_conn gt {limit} ", $"{files["haproxy.cfg"]}");
        Assert.All(Manifests(deployed, "DaemonSet").Single()["spec"]!["template"]!["spec"]!["containers"]!.AsArray(), container =>
        {
            Assert.Equal($"{container!["ports"]![0]!["name"]}", $"{container["livenessProbe"]!["httpGet"]!["port"]}");
            Assert.Equal("20", $"{container["lifecycle"]!["preStop"]!["exec"]!["command"]![1]}");
        });
    }

    [Fact]
    public async Task A_clusters_gateway_has_more_memory_for_as_many_connections()
    {
        var deployed = await Of("cluster 3 1", s_settings, s_on);

        var files = Manifests(deployed, "ConfigMap").Single(map => $"{map["metadata"]!["name"]}" == "orders-gateway")["data"]!;
        var container = Manifests(deployed, "DaemonSet").Single()["spec"]!["template"]!["spec"]!["containers"]![0]!;
        Assert.InRange((int)JsonNode.Parse($"{files["settings.json"]}")!["maxConnections"]!, 5000, 6000);
        Assert.Equal("2Gi", $"{container["resources"]!["limits"]!["memory"]}");
    }

    [Fact]
    public void Its_own_certificate_must_fit_its_key_and_the_names()
    {
        var (now, guard) = (DateTimeOffset.UtcNow, new GatewayCertificate("public", ["orders-node-0.redis.example.com"]));
        Dictionary<string, string> SecretFor(string name)
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var (request, names) = (new CertificateRequest("CN=test", key, HashAlgorithmName.SHA256), new SubjectAlternativeNameBuilder());
            names.AddDnsName(name);
            request.CertificateExtensions.Add(names.Build());
            using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(2));
            return new() { ["tls.crt"] = certificate.ExportCertificatePem(), ["tls.key"] = key.ExportPkcs8PrivateKeyPem() };
        }

        (int Errors, int Warnings) Check(Dictionary<string, string>? secret, int daysLater = 0)
        {
            var result = guard.Check(secret, now.AddDays(daysLater));
            return (result.Errors.Length, result.Advice.Length);
        }

        var (good, other) = (SecretFor("*.redis.example.com"), SecretFor("*.example.com"));
        Assert.Equal((0, 0), Check(good));
        Assert.Equal((0, 1), Check(good, daysLater: 3));
        Assert.Equal((0, 1), Check(secret: null));
        Assert.Equal((1, 0), Check(other));
        Assert.Equal((1, 0), Check(new(good) { ["tls.key"] = other["tls.key"] }));
        Assert.Equal((1, 0), Check(new(good) { ["tls.crt"] = "text" }));
        Assert.Equal((1, 0), Check([]));
    }

    [Theory]
    [InlineData("")]
    [InlineData("internal")]
    [InlineData("*.example.com")]
    [InlineData("redis..example.com")]
    [InlineData("example.com\n  bind :1")]
    [InlineData("10.0.0.1")]
    public void A_domain_must_be_one_that_a_certificate_can_cover(string domain) =>
        Assert.Equal("invalid-value", CodeOf(s_service with { Domain = domain }, s_settings));

    [Fact]
    public void It_needs_a_password_and_networks_and_in_production_TLS_despite_a_waiver()
    {
        Assert.Equal("exposed-without-password", CodeOf(s_service, s_settings with { Auth = new() { Enabled = false } }));
        Assert.Equal("needs-other-setting", CodeOf(s_service, s_settings with { Networking = new() }));
        Assert.Equal("needs-other-setting", CodeOf(s_service with { Type = ServiceAccess.ClusterIp }, s_settings));
        Assert.Equal("needs-other-setting", CodeOf(new() { FirstPort = 30100 }, s_settings));
        Assert.Equal("needs-other-setting", CodeOf(new() { CertificateSecret = "public" }, s_settings));
        Assert.Equal("needs-other-setting", CodeOf(s_service with { CertificateSecret = "public" }, s_settings with { Tls = new() }));

        var waived = s_settings with { Tls = new(), Waivers = new() { Tls = "the mesh encrypts", Backup = "a cache" } };
        var errors = ProductionRules.Validate(new("cache", new SentinelTopology(), s_on, waived));
        Assert.Equal("platform.service.domain", Assert.Single(errors).Path);
    }

    [Fact]
    public void The_preview_knows_what_happens_to_external_clients()
    {
        static DeploymentSpec SpecOf(ServiceSettings service, int shards = 3)
        {
            var platform = new KubernetesPlatform { Service = service };
            var topology = new ClusterTopology { Shards = shards };
            var plan = platform.Plan("orders", new() { Topology = topology, Platform = platform, Settings = s_settings });
            return Planned.Of(plan.Deployment, topology, platform, s_settings).Describe().ToSpec();
        }

        var (closed, open) = (SpecOf(new()), SpecOf(s_service));
        Assert.Equal(GatewayChange.Added, GatewayChanges.Between(closed, open));
        Assert.Equal(GatewayChange.None, GatewayChanges.Between(open, SpecOf(s_service with { MustBeReachable = true })));
        Assert.Equal(GatewayChange.Restarted, GatewayChanges.Between(open, SpecOf(s_service, shards: 4)));
        Assert.Equal(GatewayChange.Moved, GatewayChanges.Between(open, SpecOf(s_service with { FirstPort = 30100 })));
        Assert.Equal(GatewayChange.Removed, GatewayChanges.Between(open, closed));
        var otherCa = Assert.Single(GatewayChanges.Advise(open, SpecOf(s_service with { CertificateSecret = "public" })));
        Assert.EndsWith("[external-clients-cut-off]", otherCa.Message);
    }

    [Theory]
    [InlineData(6379, true)]
    [InlineData(30000, false)]
    [InlineData(32768, true)]
    public async Task A_node_port_outside_the_usual_range_gets_a_warning(int port, bool warns)
    {
        var result = await new GatewayNeeds([port], []).CheckAsync(access: null);
        Assert.Equal(warns, result.Advice.Any(advice => advice.IsWarning));
    }

    private static string? CodeOf(ServiceSettings service, RedisSettings settings) =>
        Assert.Single(new KubernetesPlatform { Service = service }.Validate(new SentinelTopology(), settings)).Code;

    private static JsonNode Exposed(Deployed deployed) =>
        Manifests(deployed, "Service").Single(service => service["spec"]!["type"] is not null);
}
