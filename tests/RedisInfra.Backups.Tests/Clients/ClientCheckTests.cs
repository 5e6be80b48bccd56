using System.Collections.Concurrent;
using RedisInfra.Topology;
using StackExchange.Redis;

namespace RedisInfra.Backups.Tests;

/// <summary>An import names the real clients that would fail on the deployment, before it writes anything.</summary>
[Collection("deployments")]
public sealed class ClientCheckTests(TestDeployments deployments) : IDisposable
{
    private const string Ioredis = "ioredis@5.11.1";

    private readonly ConcurrentQueue<string> _warnings = [];
    private readonly List<IDisposable> _clients = [];

    private string Warnings => string.Join('\n', _warnings);

    [Fact, Runs(Tier.Ci, Needs.Redis, "node", "micromamba")]
    public async Task Celery_BullMQ_a_multi_key_DEL_and_SELECT_refuse_an_import_into_a_cluster()
    {
        var (source, target) = (await EmptyAsync(deployments.StandaloneAsync()), await EmptyAsync(deployments.ClusterAsync()));
        await using var data = await Data.OfAsync(target);
        await data.WriteAsync(1);
        var celery = Start(source, [await Python.GetAsync("redis-py=7.4.0", "celery=5.6.3", "rq=2.4.1"), "-uB", "celery_app.py"], "jobs");
        var bullmq = await StartNodeAsync(source, "bullmq.cjs", ["bullmq@6.9.14", Ioredis], "plain", "tagged");
        await Task.WhenAll(celery.WaitUntilPastAsync(0, "the start"), bullmq.WaitUntilPastAsync(0, "the start"));
        var (cleaner, aware) = (await ConnectAsync(source, "cleaner"), await ConnectAsync(source, "aware"));
        await (await ConnectAsync(source, "reports")).GetDatabase(2).StringGetAsync("report");

        var import = Assert.ThrowsAsync<BackupException>(() => ImportAsync(source, target));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100), TimeProvider.System);
        while (!import.IsCompleted && await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            await cleaner.GetDatabase().KeyDeleteAsync(["private-a", "private-b"]);
            await aware.GetDatabase().StringSetAsync([new("{tag}a", "private"), new("{tag}b", "private")]);
        }

        var refusal = (await import).Message;
        MessageAssert.Contains("CROSSSLOT ... BRPOP (Celery)", refusal);
        MessageAssert.Contains("CROSSSLOT ... plain-queue ... 127.0.0.1 ... EVALSHA (BullMQ)", refusal);
        Assert.True(MessageAssert.Has("CROSSSLOT ... cleaner ... DEL", refusal) || MessageAssert.Has("CROSSSLOT ... cleaner ... UNLINK", refusal), refusal);
        MessageAssert.Contains("SELECT ... reports ... database 2", refusal);
        MessageAssert.Contains("kind: sentinel ... --leave-out crossslot-clients ... --leave-out select-clients ... [clients-will-break]", refusal);
        var all = $"{refusal}\n{Warnings}";
        MessageAssert.Contains("MOVED ... tagged-queue", all);
        Assert.False(MessageAssert.Has("CROSSSLOT ... tagged-queue", refusal), refusal);
        Assert.All(["aware", "private", "operator", source.Password!], word => Assert.DoesNotContain(word, all, StringComparison.Ordinal));
        Assert.Equal((1, "value-0"), (await data.CountAsync(), (string?)await data.Database.StringGetAsync("key-0")));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis, "node")]
    public async Task A_client_in_cluster_mode_raises_no_alarm()
    {
        var cluster = await EmptyAsync(deployments.ClusterAsync());
        await (await StartNodeAsync(cluster, "cluster.cjs", [Ioredis], "rounds")).WaitUntilPastAsync(3, "the start");
        List<string> reports = [];

        await new ImportRun(cluster, TimeProvider.System) { Warn = _warnings.Enqueue, Report = reports.Add }
            .CheckClientsAsync(TestDeployments.AsSource(cluster, AclUsers.Operator), CancellationToken.None);

        Assert.Empty(_warnings);
        MessageAssert.Contains("no limit", Assert.Single(reports));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Without_MONITOR_the_listed_clients_are_judged_and_only_their_own_part_accepts_them()
    {
        var (source, target) = (await EmptyAsync(deployments.StandaloneAsync()), await EmptyAsync(deployments.ClusterAsync()));
        await using var from = await Data.OfAsync(source);
        await from.WriteAsync(1);
        await from.AllowAsync("visitor", "~* +@all -sync -psync -monitor");
        await (await ConnectAsync(source, "reports")).GetDatabase(2).StringGetAsync(["a", "b"]);

        var refused = await Assert.ThrowsAsync<BackupException>(() => ImportAsync(source, target, "visitor", DataParts.CrossslotClients));
        var tally = await ImportAsync(source, target, "visitor", DataParts.SelectClients);

        MessageAssert.Contains("--leave-out select-clients ... [clients-will-break]", refused.Message);
        Assert.Equal(1, tally.Written);
        MessageAssert.Contains("SELECT ... reports ... database 2", Warnings);
        MessageAssert.Contains("MONITOR ... NOPERM ... [clients-unchecked]", Warnings);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task Clients_that_cannot_be_observed_are_a_warning_of_an_import_and_fail_the_check_alone()
    {
        var (source, target) = (await EmptyAsync(deployments.StandaloneAsync()), await EmptyAsync(deployments.ClusterAsync()));
        await using var from = await Data.OfAsync(source);
        await from.AllowAsync("visitor", "~* +@all -sync -psync -monitor -client|list");

        await ImportAsync(source, target, "visitor");
        var failed = await Assert.ThrowsAsync<BackupException>(
            () => new ImportRun(target, TimeProvider.System).CheckClientsAsync(TestDeployments.AsSource(source, "visitor"), CancellationToken.None));

        Assert.All([Warnings, failed.Message], text => MessageAssert.Contains("CLIENT LIST ... MONITOR ... [clients-unchecked]", text));
    }

    [Fact, Runs(Needs.Redis)]
    public async Task No_client_is_observed_for_a_deployment_that_cannot_break_one()
    {
        var (source, target) = (await EmptyAsync(deployments.StandaloneAsync()), await EmptyAsync(deployments.SentinelAsync()));
        await using var from = await Data.OfAsync(source);
        await from.AllowAsync("visitor", "~* +@all -sync -psync -monitor -client|list");
        await (await ConnectAsync(source, "reports")).GetDatabase(2).StringGetAsync(["a", "b"]);

        await ImportAsync(source, target, "visitor");

        Assert.Empty(_warnings);
    }

    public void Dispose() => _clients.ForEach(client => client.Dispose());

    private static async Task<RunningDeployment> EmptyAsync(Task<RunningDeployment> starting)
    {
        await using var data = await Data.OfAsync(await starting);
        await data.EmptyAsync();
        return await starting;
    }

    private Task<KeyTally> ImportAsync(RunningDeployment source, RunningDeployment target, string user = AclUsers.Operator, DataParts leftOut = DataParts.None) =>
        new ImportRun(target, TimeProvider.System) { Warn = _warnings.Enqueue, LeavesOut = leftOut }
            .FromServerAsync(TestDeployments.AsSource(source, user), empties: true, _ => { }, CancellationToken.None);

    private async Task<ConnectionMultiplexer> ConnectAsync(RunningDeployment deployment, string name)
    {
        var options = ConfigurationOptions.Parse(ConnectionStrings.WithLongTimeouts(deployment.ConnectionString));
        // Before Redis 7.2, only the name shows the library.
        options.ClientName = $"{name}(SE.Redis)";
        var connection = await ConnectionMultiplexer.ConnectAsync(options);
        _clients.Add(connection);
        return connection;
    }

    private async Task<ClientProgram> StartNodeAsync(RunningDeployment deployment, string script, string[] packages, params string[] parts)
    {
        var modules = await Task.WhenAll(packages.Select(Npm.GetAsync));
        return Start(deployment, ["env", $"NODE_PATH={string.Join(':', modules)}", "node", script], parts);
    }

    private ClientProgram Start(RunningDeployment deployment, string[] command, params string[] parts)
    {
        var url = $"redis://:{deployment.Password}@{deployment.Nodes[0].Address}";
        var program = new ClientProgram(command, new Dictionary<string, string>(StringComparer.Ordinal) { ["REDIS_URL"] = url }, parts);
        _clients.Add(program);
        return program;
    }
}
