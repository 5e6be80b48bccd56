using System.Text.Json.Nodes;

namespace RedisInfra.EndToEnd.Tests;

/// <summary>The deployments of Pulumi.prod.yaml, full and busy. bench/production.sh runs these tests at full size.</summary>
public sealed class ProductionTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis, "prometheus-redis-exporter")]
    public Task A_full_busy_sentinel_deployment_is_changed_without_losing_a_write() => RunAsync("sessions");

    [Fact, Runs(Tier.Thorough, Needs.Redis, "prometheus-redis-exporter")]
    public Task A_full_busy_cluster_is_changed_without_losing_a_write() => RunAsync("events");

    [Fact, Runs(Tier.Thorough, Needs.Redis, "prometheus-redis-exporter")]
    public Task A_killed_sentinel_primary_returns_at_once() => KillAsync("sessions");

    [Fact, Runs(Tier.Thorough, Needs.Redis, "prometheus-redis-exporter")]
    public Task A_killed_cluster_primary_returns_at_once() => KillAsync("events");

    private static async Task KillAsync(string deployment)
    {
        var stack = new ProductionStack(deployment);
        await using var project = new TestProject(stack.Yaml) { AlwaysStartsProcess = true };
        using var bulk = await DeployAsync(project, deployment);
        var data = await PlanDataAsync(project);
        await data.FillAsync(bulk.Database);
        await data.MakeRoomForWritesAsync(bulk.Database);

        using var application = await HostedClient.ConnectAsync(project, deployment);
        await using var writer = new SteadyWriter(application.Database);
        var primary = new ReturningPrimary(project, deployment, writer, application);
        await primary.PrintHeadingAsync(data.KeyCount);
        await primary.MeasureAsync("RedisInfra");

        stack.EnableFastFailover();
        project.WriteStack(stack.Yaml);
        await project.Succeeds("up", "--yes", "--skip-drills");
        await primary.MeasureAsync("RedisInfra with `failover.fast`");

        await primary.RemoveScriptsAsync();
        await primary.MeasureAsync("Plain Redis");
    }

    private static async Task RunAsync(string deployment)
    {
        var stack = new ProductionStack(deployment);
        await using var project = new TestProject(stack.Yaml) { AlwaysStartsProcess = true };
        using var bulk = await DeployAsync(project, deployment);
        var data = await PlanDataAsync(project);
        await data.FillAsync(bulk.Database);
        await project.Succeeds("verify");
        await data.MakeRoomForWritesAsync(bulk.Database);

        using var application = await HostedClient.ConnectAsync(project, deployment);
        await using var writer = new SteadyWriter(application.Database);
        var run = new ProductionRun(project, deployment, writer, bulk);
        await run.PrintHeadingAsync(data.KeyCount);

        Task UpdateAsync(string name, Action change)
        {
            change();
            project.WriteStack(stack.Yaml);
            return run.StepAsync(name, "up", "--yes");
        }

        await run.StepAsync("Verify", "verify");
        await run.StepAsync("Graceful drill", "verify", "--drill", "graceful");

        var servers = project.DataServerIds();
        await UpdateAsync("Change that restarts", stack.ChangeStartupDirective);
        Assert.Empty(servers.Intersect(project.DataServerIds()));
        if (ProductionScale.IsScaledDown)
            await AssertLoadsSlowlyAsync(project, deployment, stack.IsCluster ? $"{deployment}-shard-0-0" : $"{deployment}-node-0");

        await UpdateAsync("New replica", stack.AddReplica);
        if (stack.IsCluster)
            await UpdateAsync("New shard", stack.AddShard);

        await run.StepAsync("Rotation", "rotate");
        await application.ReloadOutputsAsync();
        await bulk.ReloadOutputsAsync();

        await run.StepAsync("Backup", "backup");
        await data.AssertIntactAsync(bulk.Database);

        await run.RestoreAsync();
        await data.AssertIntactAsync(bulk.Database);
    }

    /// <returns>A client that waits long enough for bulk requests.</returns>
    private static async Task<HostedClient> DeployAsync(TestProject project, string deployment)
    {
        if (ProductionScale.IsScaledDown)
            SlowServer.Install(project);
        await project.Up();
        return await HostedClient.ConnectAsync(project, deployment, options => options.AsyncTimeout = 60_000);
    }

    private static async Task AssertLoadsSlowlyAsync(TestProject project, string deployment, string node) => Assert.EndsWith(
        SlowServer.LoadMicrosecondsForKey, await project.RedisCli(node, deployment, "CONFIG", "GET", "key-load-delay"), StringComparison.Ordinal);

    private static async Task<MixedData> PlanDataAsync(TestProject project)
    {
        var status = JsonNode.Parse((await project.Run("status", "--json")).Output)!;
        var nodes = status["deployments"]![0]!["nodes"]!.AsArray();
        var primaries = nodes.Where(node => (string?)node!["role"] == "primary").ToList();
        return new((long)primaries[0]!["maxMemory"]!, primaries.Count);
    }
}
