using System.Diagnostics;
using System.Text.Json.Nodes;
using RedisInfra.Packages.Tests;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>
/// What a team does with one deployment over months, with the template's settings, timeouts and budgets.
/// A step that fails here is a fault of the product: do not widen its limit, and do not move it to a rarer tier.
/// </summary>
[Runs(Tier.Ci, Needs.Cluster, Needs.Docker, Needs.Pulumi, Needs.QuietMachine)]
public sealed class JourneyTests(PackageWorkspace workspace, ITestOutputHelper output) : IClassFixture<PackageWorkspace>
{
    private const string UpdateProd = "pulumi up --stack prod --yes";

    /// <summary>Two seconds of the application's writes, which a crash may lose with the template's persistence.</summary>
    private const int RecentWrites = 100;

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private Variant _variant = null!;
    private TestNamespace _prod = null!;
    private ShopProject _project = null!;
    private ShopApplication _application = null!;
    private TestBucket _bucket = null!;
    private ClusterPolicies _policies = null!;

    [Theory]
    [InlineData("sentinel", "redis:8")]
    [ThoroughData("cluster", "redis:8")]
    [ThoroughData("replication", "valkey:9.1")]
    [ThoroughData("sentinel", "redis:7.0")]
    public async Task One_change_goes_from_dev_to_prod(string topology, string server)
    {
        await using var prod = await TestNamespace.CreateAsync();
        using var project = new ShopProject(workspace, prod);
        using var bucket = _bucket = await TestBucket.StartAsync(prod);
        (_variant, _prod, _project) = (Variant.Of(topology, $"redisinfra-test/{server}"), prod, project);
        Func<Task>[] story =
        [
            The_team_creates_a_project_from_the_template,
            The_last_release_deploys_prod_and_the_application_stores_its_data,
            Todays_release_upgrades_prod,
            More_memory_is_tried_on_dev,
            The_change_is_proven_and_promoted,
            Prod_restarts_with_more_memory_and_continuous_backups,
            Prod_passes_the_drills,
            Another_pipeline_job_proves_prod,
            A_flush_is_undone_from_the_archive,
            Deleted_data_comes_back_from_a_backup,
            A_change_that_would_lose_data_and_a_deletion_are_refused,
            The_diagnosis_tells_the_drills_from_incidents,
        ];
        foreach (var step in story)
        {
            output.WriteLine($"{_clock.Elapsed:mm\\:ss} {step.Method.Name}");
            await prod.WithDiagnosticsAsync(step);
        }
    }

    private Task The_team_creates_a_project_from_the_template() => _project.CreateAsync(_variant);

    private async Task The_last_release_deploys_prod_and_the_application_stores_its_data()
    {
        _policies = await ClusterPolicies.StartAsync(_prod, _variant.Image, Directory.CreateDirectory(workspace.PathOf(_prod.Name)).FullName);
        await _project.RunWithReleaseAsync($"{UpdateProd} --skip-preview");
        _application = new(await TestClient.StartAsync(_prod, "sessions"), _variant);
        await _application.StoreOrdersAsync();
    }

    private async Task Todays_release_upgrades_prod()
    {
        await using var policies = _policies;
        var before = await LastingPartsAsync();
        await AssertHarmlessAsync(() => _project.RunAsync(UpdateProd));
        Assert.Equal(before, await LastingPartsAsync());
        await _project.KeepBuiltProgramAsync();

        // The policies have changed today's images and variables, and not kept those of the release.
        await _project.RunAsync("./redisinfra render --stack prod --out ../today");
        var rendered = await _project.RunAsync("""kubectl create --dry-run=client --filename ../today --output 'jsonpath={@}{"\n"}'""");
        var manifests = rendered.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonNode.Parse(line)!);
        var workloads = manifests.Where(manifest => (string?)manifest["kind"] is "StatefulSet" or "Deployment").ToList();
        Assert.NotEmpty(workloads);
        foreach (var workload in workloads)
        {
            var live = await _prod.GetAsync($"{workload["kind"]}s".ToLowerInvariant(), workload.Name());
            Assert.Equal(ClusterPolicies.Describe(policies.Admit(workload)), ClusterPolicies.Describe(live!["spec"]!["template"]!["spec"]!));
        }
    }

    private async Task More_memory_is_tried_on_dev()
    {
        var dev = _project.Dev;
        await _project.RunAsync($"pulumi up --stack {dev} --yes --skip-preview");
        await _project.RunAsync($"./redisinfra connect --stack {dev} -- SET cart full");

        _project.Edit(dev, "limit: 128Mi", "limit: 256Mi");
        await _project.RunAsync($"pulumi up --stack {dev} --yes");
        Assert.Equal("full", await _project.RunAsync($"./redisinfra connect --stack {dev} -- GET cart"));
    }

    private async Task The_change_is_proven_and_promoted()
    {
        var dev = _project.Dev;
        _project.Edit("prod", "limit: 1Gi", "limit: 2Gi");
        _project.Edit("prod", "kind: kubernetes", $"kind: kubernetes, {Stacks.VerifierImage}");
        _project.Edit("prod", ShippedProd.Waiver, $"backup: {_bucket.ContinuousBackups}");
        await TestBucket.CreateSecretAsync(_prod);
        await _project.CommitAsync();
        await _project.RunAsync($"./redisinfra verify --stack {dev} --drill graceful --proof ../proof.json");
        await _project.RunAsync($"./redisinfra promote --from {dev} --to prod --proof ../proof.json");

        await _project.RunAsync($"pulumi destroy --stack {dev} --yes");
        Assert.Equal("", DockerDaemon.Do("ps", "--all", "--quiet", "--filter", $"label=redisinfra.stack={dev}"));
    }

    private async Task Prod_restarts_with_more_memory_and_continuous_backups()
    {
        var pods = await UidsAsync("pods", Deployments.DataPods);
        var memory = await _application.MaxMemoryAsync();

        var printed = "";
        await AssertHarmlessAsync(async () => printed = await _project.RunAsync(UpdateProd));

        MessageAssert.Contains("sessions: nodes: ... restart one at a time in each StatefulSet", printed);
        Assert.Matches(@"sessions: clients: see \d switchover", printed);
        Assert.Empty(pods.Intersect(await UidsAsync("pods", Deployments.DataPods)));
        Assert.InRange(await _application.MaxMemoryAsync(), 1.5 * memory, 2.5 * memory);
    }

    private async Task Prod_passes_the_drills()
    {
        foreach (var name in _variant.Drills)
        {
            var command = $"./redisinfra verify --stack prod --drill {name} --disturb-production --json -";
            var report = "";
            var writes = await _application.WriteWhileAsync(async () => report = await _project.RunAsync(command));

            var drill = JsonNode.Parse(report)!["deployments"]!["sessions"]!["drills"]![0]!;
            var limit = (double)drill["limits"]!["writeGapMs"]!;
            output.WriteLine($"      {name}: {writes}; the drill measured {drill["writeGapMs"]} of {limit} ms");
            output.WriteLine($"      {name}: applications: {drill["applications"]?.ToJsonString()}");
            Assert.Equal("passed", (string?)drill["status"]);
            var origins = drill["applications"]!.AsArray().SelectMany(application => application!["origins"]?.AsArray() ?? []);
            Assert.Contains($"{_prod.Name}/{_application.Pod}", origins.Select(origin => (string?)origin));
            Assert.InRange(writes.LongestGap.TotalMilliseconds, 0, limit);
            Assert.InRange(writes.Lost, 0, name == "graceful" ? 0 : RecentWrites);
        }
    }

    private Task<string> Another_pipeline_job_proves_prod() => _project.RunAsync(
        "kubectl config view --flatten >../kubeconfig && KUBECONFIG=$PWD/../kubeconfig ./redisinfra verify --stack prod --proof ../prod-proof.json");

    private async Task A_flush_is_undone_from_the_archive()
    {
        const string BeforeFlush = "just before FLUSHALL: ";
        await _application.AddOrdersAsync();
        await _project.RunAsync("./redisinfra connect --stack prod --user operator -- FLUSHALL");

        var listing = await _prod.UntilAsync(
            () => _project.RunAsync("./redisinfra backups --stack prod --in-cluster"),
            text => text.Contains(BeforeFlush, StringComparison.Ordinal));
        var moment = listing.Split(BeforeFlush)[1].Split('\n')[0];
        output.WriteLine(await _project.RunAsync(
            $"./redisinfra restore --stack prod --deployment sessions {moment} --in-cluster --overwrite --yes"));
        await _application.AssertHasAllOrdersAsync();
    }

    private async Task Deleted_data_comes_back_from_a_backup()
    {
        await AssertHarmlessAsync(() => _project.RunAsync("./redisinfra backup --stack prod --to ../backups"));
        await _application.DeleteOrdersAsync();

        await _project.RunAsync("./redisinfra restore --stack prod --deployment sessions --from ../backups --overwrite --yes");
        await _application.AssertHasAllOrdersAsync();
    }

    private async Task A_change_that_would_lose_data_and_a_deletion_are_refused()
    {
        const string TooSmall = "limit: 2Gi, maxmemory: 16Mi";
        var pods = await _prod.DataPodsAsync();
        await AssertHarmlessAsync(async () =>
        {
            _project.Edit("prod", "limit: 2Gi", TooSmall);
            await _project.AssertRefusedAsync(UpdateProd, "[memory-in-use]");
            _project.Edit("prod", TooSmall, "limit: 2Gi");

            await _project.AssertRefusedAsync("pulumi destroy --stack prod --yes", "protect");
            await _project.RunAsync($"{UpdateProd} --skip-preview --expect-no-changes");
        });
        Assert.Equal(pods, await _prod.DataPodsAsync());
    }

    private async Task The_diagnosis_tells_the_drills_from_incidents()
    {
        // The flush is critical for a quarter of an hour.
        var report = await _project.RunAsync("./redisinfra diagnose --stack prod --json || test $? = 1");

        var evidence = JsonNode.Parse(report)!["deployments"]![0]!;
        var causes = evidence["events"]!.AsArray().Select(happened => (string?)happened!["cause"]).ToList();
        Assert.True(causes.Contains("drill") && causes.TrueForAll(cause => cause is "drill" or "rollout"), report);
        var flush = Assert.Single(JsonNode.Parse(report)!["findings"]!.AsArray(), finding => (string?)finding!["code"] == "keys-flushed")!;
        Assert.Contains("a restore or an import began", flush["evidence"]!.ToJsonString(), StringComparison.Ordinal);
        Assert.NotEmpty(evidence["keys"]!["largest"]!.AsArray());
    }

    /// <summary>Asserts that the application loses no write during the work, and waits no longer than documented.</summary>
    private async Task AssertHarmlessAsync(Func<Task> work)
    {
        var writes = await _application.WriteWhileAsync(work);
        output.WriteLine($"      {writes}");
        Assert.Equal(0, writes.Lost);
        Assert.InRange(writes.LongestGap, TimeSpan.Zero, _variant.RestartGap);
    }

    /// <summary>Lists the providers, the objects other than Jobs, and the passwords. An upgrade replaces none of them.</summary>
    private async Task<List<string>> LastingPartsAsync()
    {
        var state = JsonNode.Parse(await _project.RunAsync("pulumi stack export --stack prod"))!["deployment"]!["resources"]!.AsArray();
        var providers = state.Where(resource => (string?)resource!["type"] == "pulumi:providers:kubernetes").Select(provider => $"{provider!["id"]}");
        string[] kinds = ["persistentvolumeclaims", "statefulsets", "deployments", "services", "secrets"];
        var objects = await Task.WhenAll(kinds.Select(kind => UidsAsync(kind)));
        var passwords = (await _prod.ListAsync("secrets")).Select(secret => secret["data"]!.ToJsonString());
        return [.. providers.Order(StringComparer.Ordinal), .. objects.SelectMany(uids => uids), .. passwords];
    }

    private async Task<List<string>> UidsAsync(string resource, string selector = "") =>
        [.. (await _prod.ListAsync(resource, selector)).Select(item => item.Uid())];
}
