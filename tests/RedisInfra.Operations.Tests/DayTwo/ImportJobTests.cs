using System.Text.Json;
using k8s;
using k8s.Models;
using RedisInfra.Backups;

namespace RedisInfra.Operations.Tests;

/// <summary>What the pod of <c>import --in-cluster</c> gets, and how its log is shown.</summary>
public sealed class ImportJobTests
{
    private static readonly ImportRequest s_request = new()
    {
        Source = new() { Address = new("redis.shop.svc", 26379), PrimaryName = "mymaster", Password = "hunter2", SentinelPassword = "hunter2", Key = "hunter2", Database = 0 },
        CutsOver = true,
        LeavesOut = DataParts.Functions | DataParts.LargeKeys,
        NextStep = "create the file",
    };

    [Fact]
    public void The_pod_gets_the_whole_request_and_refuses_an_unknown_option()
    {
        Assert.Equal(s_request, ImportRequest.FromJson(s_request.ToJson()));
        Assert.Throws<JsonException>(() => ImportRequest.FromJson("""{ "later": true }"""));
    }

    [Fact]
    public void A_restores_pod_gets_the_parts_to_leave_out()
    {
        var request = new RestoreRequest(Backup: null, Match: null, Overwrite: false, Convert: false) { LeavesOut = DataParts.Functions | DataParts.ModuleData };
        Assert.Equal(["--leave-out=functions", "--leave-out=module-data"], request.ToArguments());
    }

    [Fact]
    public void An_import_is_identified_by_its_source_and_options_without_secrets()
    {
        Assert.DoesNotContain("hunter2", s_request.Identify(), StringComparison.Ordinal);
        Assert.Equal(s_request.Identify(), (s_request with { Overwrite = true, NextStep = "another file" }).Identify());
        Assert.NotEqual(s_request.Identify(), (s_request with { CutsOver = false }).Identify());
        Assert.NotEqual(s_request.Identify(), (s_request with { Source = s_request.Source! with { Database = null } }).Identify());
    }

    [Fact]
    public void The_pod_is_a_client_outside_the_network_policy_and_has_no_token()
    {
        var verification = KubernetesYaml.Deserialize<V1PodTemplateSpec>("""
            metadata: { labels: { app.kubernetes.io/name: redis, app.kubernetes.io/instance: data, job-name: data-verification, team: shop } }
            spec:
              automountServiceAccountToken: true
              nodeSelector: { pool: redis }
              volumes: [{ name: tmp, emptyDir: { sizeLimit: 256Mi } }]
              containers: [{ name: verification, image: "verifier:1", resources: { limits: { memory: 256Mi } } }]
            """);

        var pod = ImportPod.From(verification, "data", "import", "secret");

        Assert.Equal(
            ["app.kubernetes.io/component=import", "redisinfra.io/client=data", "team=shop"],
            pod.Metadata.Labels.Select(label => $"{label.Key}={label.Value}").Order(StringComparer.Ordinal));
        Assert.False(pod.Spec.AutomountServiceAccountToken);
        Assert.Equal("redis", pod.Spec.NodeSelector["pool"]);
        Assert.Null(pod.Spec.Volumes.Single(volume => volume.Name == "tmp").EmptyDir.SizeLimit);
        Assert.Equal(1L << 30, pod.Spec.Containers[0].Resources.Limits["memory"].ToInt64());
    }

    [Fact]
    public async Task Each_complete_line_of_the_log_is_shown_once_as_what_it_is()
    {
        using var server = new StubApiServer(200) { PodLog = "T1 copied\nT2 progress: 5 keys\nT3 warn" };
        var tail = new JobLogTail(new(KubernetesCluster.FromText(server.Kubeconfig(), context: null), "shop", "import"), "pod");
        List<string> shown = [];
        var report = new PodReport(shown.Add, line => shown.Add($"W {line}"), line => shown.Add($"P {line}"));

        report.Show(await tail.ReadNewLinesAsync(CancellationToken.None));
        server.PodLog = "T2 progress: 5 keys\nT3 warning: slow\nT4 copied\nT5 error: differs\n";
        report.Show(await tail.ReadNewLinesAsync(CancellationToken.None));

        Assert.Equal(["copied", "P 5 keys", "W slow", "copied"], shown);
        Assert.Equal(["differs"], report.Errors);
    }
}
