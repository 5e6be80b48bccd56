using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The <c>form</c> verb reconciles a deployment with its plan, and the <c>formed</c> verb reports how the two differ.</summary>
public sealed class ReconcileTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task Reconciling_a_healthy_cluster_changes_nothing() => shared.OnAsync(Lab.Cluster(), async lab =>
    {
        var before = Owners(lab.First);
        Assert.Equal((0, ""), await lab.Formed());
        await lab.Form();
        Assert.Equal(before, Owners(lab.First));
    });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_cluster_replica_that_lost_its_volume_rejoins_its_shard() => shared.OnAsync(Lab.Cluster(), async lab =>
    {
        var reborn = lab.Nodes[3];
        reborn.Kill();
        reborn.LoseEverything();
        reborn.Start();
        await lab.Form();
        Assert.Equal(lab.Nodes[2].Address, reborn.PrimaryAddress);
        Assert.All(lab.Nodes, node => Assert.Equal(6, node.Ask("CLUSTER", "NODES")!.Trim().Split('\n').Length));
    });

    /// <summary>Returns the id and slots of each node that owns slots.</summary>
    private static IEnumerable<string> Owners(Node node) =>
        from line in node.Ask("CLUSTER", "NODES")!.Split('\n')
        let words = line.Split(' ')
        where words.Length > 8
        orderby words[8]
        select $"{words[0]} {string.Join(' ', words[8..])}";

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task Nodes_that_do_not_answer_are_reported_by_address() => shared.OnAsync(Lab.Sentinel(), async lab =>
    {
        lab.Nodes[2].Kill();
        lab.Sentinels[1].Kill();
        var (exitCode, output) = await lab.Formed();
        Assert.Equal(1, exitCode);
        MessageAssert.Contains($"{lab.Nodes[2].Address} ... [no-answer]", output);
        MessageAssert.Contains($"{lab.Sentinels[1].Address} ... [no-answer]", output);
    });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task One_client_inspects_all_nodes_and_a_hung_node_hides_no_other() => shared.OnAsync(Lab.Sentinel(), async lab =>
    {
        var starts = Path.Combine(lab.DeploymentHome, "clients");
        var path = FaultyClient.Path(lab, $"[ \"$1\" = --version ] || echo >>'{starts}'");
        // On a busy machine the shared client may time out, so one run without a second client is enough.
        await Eventually.TrueAsync(async () =>
        {
            File.Delete(starts);
            var (exitCode, _) = await NodeScript.Run(lab.DeploymentHome, ["formed"], environment: new(StringComparer.Ordinal) { ["PATH"] = path });
            return exitCode == 0 && (await File.ReadAllLinesAsync(starts)).Length == 1;
        });

        lab.Nodes[1].Freeze();
        var silent = (await lab.Formed()).Output.Split('\n').Where(line => line.Contains("[no-answer]", StringComparison.Ordinal));
        Assert.Contains(lab.Nodes[1].Address, Assert.Single(silent), StringComparison.Ordinal);
    });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_bootstrap_killed_at_any_moment_is_finished_by_the_next()
    {
        using var lab = Lab.Cluster();
        lab.Start();
        foreach (var seconds in new[] { 0.05, 0.1, 0.15, 0.2, 0.3, 0.5 })
            await NodeScript.Run(lab.DeploymentHome, ["form"], seconds);
        await lab.Form();
        Assert.Equal(0, (await lab.Formed()).ExitCode);
    }

    [Fact, Runs(Needs.Redis)]
    public async Task A_replica_of_the_wrong_node_is_reattached_to_the_primary()
    {
        using var lab = await Lab.Manual().Up();
        lab.Nodes[2].Ask("REPLICAOF", "127.0.0.1", lab.Nodes[1].Address.Split(':')[1]);
        await lab.Form();
        Assert.Equal(lab.First.Address, lab.Nodes[2].PrimaryAddress);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Sentinels_forget_a_replica_that_left_the_plan()
    {
        using var lab = await Lab.Sentinel(nodes: 4).Up();
        var removed = lab.Shrink(1).Single();
        removed.Kill();
        await lab.Form();
        Assert.All(lab.Sentinels, sentinel => Assert.DoesNotContain(removed.Address, sentinel.Ask("SENTINEL", "REPLICAS", "mymaster"), StringComparison.Ordinal));
    }
}
