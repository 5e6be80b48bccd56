using RedisInfra.Components.Tests;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A namespace as a company hands it out: restricted, with quotas, a service mesh, and Secrets and accounts that others manage.</summary>
public sealed class StrictClusterTests
{
    private const string Password = "the-password-of-the-default-user";
    private const string ShopPassword = "the-password-of-the-shop-user";

    // The LimitRange has no defaults for the limits, so the quota refuses every container that sets none.
    private const string Policies = """
        apiVersion: v1
        kind: ResourceQuota
        metadata: { name: team }
        spec: { hard: { requests.cpu: 4, requests.memory: 4Gi, limits.cpu: 32, limits.memory: 4Gi } }
        ---
        apiVersion: v1
        kind: LimitRange
        metadata: { name: team }
        spec: { limits: [{ type: Container, min: { cpu: 10m, memory: 32Mi } }] }
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata: { name: team-pods }
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata: { name: team-backups }
        """;

    private const string Settings = $$"""
        {{Stacks.Small}}, monitoring: { enabled: true },
              auth: { existingSecret: vault, passwordKey: main, users: { shop: { keys: ["shop:*"], passwordKey: web } } },
              tls: { enabled: true, issuer: existingSecret, source: server, caSecret: trust, secretKeys: { certificate: cert.pem, key: key.pem, authority: root.pem } }
        """;

    private const string Platform = $$"""
        createNamespace: false, serviceAccount: team-pods, zoneSpread: required, cpu: { limit: "2" },
              resources: { sentinel: { cpuLimit: "1" }, exporter: { cpuLimit: 500m }, form: { cpuLimit: "1" }, jobs: { cpu: "1", cpuLimit: "2" } },
              patches: [
                { role: jobs, patch: "metadata: { annotations: { {{SidecarInjector.Annotation}}: 'false' } }" },
                { role: data, patch: "spec: { containers: [{ name: redis, env: [{ name: TEAM, value: shop }], readinessProbe: { periodSeconds: 5 } }] }" },
                { kind: NetworkPolicy, patch: "spec: { egress: [{ ports: [{ port: 15012 }] }] }" } ]
        """;

    private static readonly string s_withJobs = Stacks.Of(
        Stacks.Sentinel,
        $"{Settings}, backup: {{ to: {{ pvc: backups }}, schedule: '0 3 29 2 *' }}",
        $"{Platform}, {Stacks.VerifierImage}, backupServiceAccount: team-backups",
        $"{{ drills: [graceful], {NoBudget.Setting} }}");

    [Fact, Runs(Tier.Thorough, Needs.Cluster)]
    public async Task A_deployment_is_verified_drilled_backed_up_and_rotated_in_a_strict_namespace()
    {
        await using var data = await TestDeployment.CreateAsync();
        var ns = data.Namespace;
        using var authority = new TestAuthority(data.Project.Root);
        await using var mesh = await SidecarInjector.StartAsync(ns, authority);
        await RestrictAsync(data);
        await CreateSecretsAsync(ns, authority);
        await ns.WithDiagnosticsAsync(async () =>
        {
            await data.DeployAsync(Stacks.Of(Stacks.Sentinel, Settings, Platform));
            await AssertInjectedAndPatchedAsync(ns);

            var client = await TestClient.StartAsync(ns, secret: "client");
            await using var clone = await FreshClone.CreateAsync(ns, s_withJobs);
            var writes = await client.WriteWhileAsync(async () =>
            {
                var report = await data.DeployAsync(s_withJobs);
                Assert.Equal("passed", ReportLine.Of(report, "roles").Status);
                Assert.Equal(0, ReportLine.Of(report, "graceful").AssertMeasured());
                await BackUpAsync(ns);
                await RotateAsync(ns, clone);
            });

            Assert.Equal(0, writes.Lost);
            await clone.RunAsync("connect", "verify");
            Assert.Contains("PONG", await clone.RunAsync("connect", "connect", "--user", "shop", "--", "PING"), StringComparison.Ordinal);
            await clone.RunAsync("drift", "drift");
        });
    }

    private static async Task RestrictAsync(TestDeployment data)
    {
        var ns = data.Namespace;
        await ns.KubectlAsync("label", "namespace", ns.Name, "pod-security.kubernetes.io/enforce=restricted");
        await ns.ApplyAsync(Policies);
        await data.CreateClaimAsync("backups");
    }

    private static async Task CreateSecretsAsync(TestNamespace ns, TestAuthority authority)
    {
        string[] services = ["*.data-nodes", "*.data-sentinels", "data-sentinel", "data-replicas"];
        var files = authority.Issue("nodes", days: 365, ["localhost", "127.0.0.1", .. services.Select(service => $"{service}.{ns.Name}.svc.cluster.local")]);
        Task CreateAsync(string name, params string[] sources) => ns.KubectlAsync(["create", "secret", "generic", name, .. sources]);

        await CreateAsync("vault", $"--from-literal=main={Password}", $"--from-literal=web={ShopPassword}");
        await CreateAsync("server", $"--from-file=cert.pem={files.Certificate}", $"--from-file=key.pem={files.Key}");
        await CreateAsync("trust", $"--from-file=root.pem={files.Authority}");
        await CreateAsync(
            "client",
            $"--from-literal=redis-password={Password}",
            $"--from-file=tls.crt={files.Certificate}",
            $"--from-file=tls.key={files.Key}",
            $"--from-file=ca.crt={files.Authority}");
    }

    private static async Task AssertInjectedAndPatchedAsync(TestNamespace ns)
    {
        var pods = await ns.ListAsync("pods", Deployments.AllPods);
        Assert.All(pods, pod => Assert.Equal(SidecarInjector.Container, (string?)pod["spec"]!["containers"]![0]!["name"]));
        Assert.Equal("shop", (await ns.ExecAsync("data-node-0", "printenv", "TEAM")).Output.Trim());
        Assert.Equal("OK", await ns.RedisCliAsync("data-node-0", "AUTH", "shop", ShopPassword));
    }

    private static async Task BackUpAsync(TestNamespace ns)
    {
        await ns.KubectlAsync("create", "job", "backup", "--from", "cronjob/data-backup");
        var (succeeded, log) = await ns.UntilJobEndsAsync("backup");
        Assert.True(succeeded, log);
        Assert.All(await ns.ListAsync("pods", "job-name=backup"), pod => Assert.Equal("team-backups", (string?)pod["spec"]!["serviceAccountName"]));
    }

    private static async Task RotateAsync(TestNamespace ns, FreshClone clone)
    {
        async Task<string?> OperatorPasswordAsync() => (string?)(await ns.GetAsync("secrets", "data-internal"))!["data"]!["operator"];
        var before = await OperatorPasswordAsync();
        await clone.RunAsync("rotate", "rotate");
        Assert.NotEqual(before, await OperatorPasswordAsync(), StringComparer.Ordinal);
    }
}
