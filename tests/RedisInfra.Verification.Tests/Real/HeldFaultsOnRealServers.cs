using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the hold, the probe and their budgets on a real Sentinel deployment.</summary>
public sealed class HeldFaultsOnRealServers(HeldFaultsOnRealServers.Fixture fixture) : IClassFixture<HeldFaultsOnRealServers.Fixture>, IDisposable
{
    private const int ProbePort = 21690;

    private readonly string _journal = Path.GetTempFileName();

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_stuck_application_and_its_probe_fail_a_drill_that_has_budgets_for_them()
    {
        var (deployment, primary) = await FindAsync();
        await using var pinned = await PinnedClient.StartAsync(deployment, primary, "pinned");
        using var probe = new ProbeServer(ProbePort, async () => await File.ReadAllLinesAsync(_journal) is not [_]);
        var budget = deployment.Budgets.All with { ApplicationGap = TimeSpan.FromMinutes(1), ProbeGap = TimeSpan.FromSeconds(1) };

        var drill = await DrillAsync(deployment with { Budgets = new() { All = budget }, DrillHold = TimeSpan.FromSeconds(2), Probe = probe.Url }, DrillKind.Crash);

        Assert.Equal(VerificationStatus.Failed, drill.Status);
        MessageAssert.Contains("1000 ms ... pinned ... [client-stuck] ... 503 ... [probe-failed]", drill.Detail);
        Assert.Equal("pinned", Assert.Single(drill.Applications!.Value).Name);
        Assert.True(drill.ProbeGapMs > 2000 && drill.HeldMs >= 2000, drill.ToString());
        Assert.DoesNotContain(ProbeServer.Secret, JsonOf(drill), StringComparison.Ordinal);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_probe_that_fails_before_the_fault_stops_the_drill()
    {
        var (deployment, _) = await FindAsync();
        using var probe = new ProbeServer(ProbePort + 1, () => Task.FromResult(false));
        var unreachable = probe.Url.Replace($"{ProbePort + 1}", $"{ProbePort + 2}", StringComparison.Ordinal);

        foreach (var url in new[] { probe.Url, unreachable })
        {
            var drill = await DrillAsync(deployment with { Probe = url }, DrillKind.Freeze);

            Assert.Equal(VerificationStatus.Failed, drill.Status);
            MessageAssert.Contains("not started ... [probe-failed]", drill.Detail);
            Assert.DoesNotMatch($"{ProbeServer.Secret}|127.0.0.1", JsonOf(drill));
            Assert.Empty(await File.ReadAllLinesAsync(_journal));
        }
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_held_fault_stays_in_the_journal_and_is_undone_if_the_drill_is_interrupted()
    {
        var (deployment, primary) = await FindAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        await using var pinned = await PinnedClient.StartAsync(deployment, primary, "pinned");
        using var interruption = new CancellationTokenSource();

        var drill = DrillAsync(deployment with { DrillHold = VerificationRules.MaxHold }, DrillKind.Freeze, interruption.Token);
        await Eventually.TrueAsync(() => HasBeenReplacedForAsync(nodes, deployment, primary, seconds: 4));
        Assert.Equal([$"begin {deployment.Name}: {primary.Name}"], await File.ReadAllLinesAsync(_journal));
        await interruption.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => drill);
        Assert.Equal($"end {deployment.Name}", (await File.ReadAllLinesAsync(_journal))[^1]);
        Assert.All(await fixture.CheckAsync(), check => Assert.NotEqual(VerificationStatus.Failed, check.Status));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_server_with_many_connections_is_asked_only_for_the_new_ones()
    {
        var (deployment, primary) = await FindAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        using var feed = new ClientFeed(new(deployment, nodes) { ConnectAsync = () => throw new NotSupportedException() }, primary);
        List<IRawConnection> open = [];
        Task<IRawConnection> OpenAsync(string name) => PinnedClient.OpenAsync(nodes, deployment, primary, name);
        async Task<List<string>> ListAsync(string awaited) =>
            [.. (await feed.ListAsync(application => application.Name == awaited, CancellationToken.None)).Clients.Select(listed => listed.Client.Name)];

        try
        {
            for (var count = 0; count < 600; count++)
                open.Add(await OpenAsync("pool"));
            Assert.Equal(600, (await ListAsync(awaited: "no such application")).Count(name => name == "pool"));

            // Connections that come and go between two listings take ids too.
            for (var count = 0; count < 150; count++)
                (await OpenAsync("brief")).Dispose();
            open.Add(await OpenAsync("late"));
            var names = await ListAsync("pool");

            Assert.Contains("late", names);
            Assert.InRange(names.Count(name => name == "pool"), 1, 100);
        }
        finally
        {
            open.ForEach(connection => connection.Dispose());
        }
    }

    public void Dispose() => File.Delete(_journal);

    private static string JsonOf(DrillResult drill) =>
        new VerificationReport { Deployments = new VerificationReport().Deployments.Add("d", new() { Drills = [drill] }) }.ToJson();

    // A sentinel lists the old primary as a replica from the failover on, and counts its silence from then.
    private static async Task<bool> HasBeenReplacedForAsync(RedisNodes nodes, RunningDeployment deployment, RunningNode old, int seconds)
    {
        try
        {
            var sentinel = deployment.Sentinels.First();
            var replicas = await nodes.TableAsync(sentinel, Login.Operator, "SENTINEL", "REPLICAS", deployment.SentinelMaster!);
            var demoted = replicas.FirstOrDefault(fields => fields.Contains(old.Address.ToString(), StringComparer.Ordinal));
            var silentMs = demoted?.SkipWhile(field => field != "last-ok-ping-reply").Select(field => long.TryParse(field, out var ms) ? ms : 0).ElementAt(1);
            return silentMs > seconds * 1000;
        }
        catch (RedisNodeException)
        {
            return false;
        }
    }

    private async Task<(RunningDeployment Deployment, RunningNode Primary)> FindAsync()
    {
        var deployment = await fixture.RunningAsync();
        using var nodes = new RedisNodes(deployment, TimeProvider.System);
        return (deployment, (await Shard.FindAsync(deployment, nodes))[0].Primary);
    }

    private Task<DrillResult> DrillAsync(RunningDeployment deployment, DrillKind kind, CancellationToken cancellation = default) =>
        new Verifier(TimeProvider.System) { Journal = new FakeJournal(_journal) }.DrillAsync(deployment, kind, cancellation);

    public sealed class Fixture() : RealFixture(new SentinelTopology { Replicas = 1 }, Quick with { Auth = ApplicationsOnRealServers.Auth }, 21650);
}
