using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A primary whose process has died is replaced without the detection time. These tests set that time so high that it cannot be the cause.</summary>
public sealed class FastFailoverTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    private const string Code = "[fast-failover]";

    [Theory, Runs(Tier.Ci, Needs.Redis, "busybox")]
    [InlineData("sentinel", "sh")]
    [InlineData("cluster", "sh")]
    [ThoroughData("sentinel", "busybox ash")]
    [ThoroughData("sentinel", "bash --posix")]
    public Task A_killed_primary_is_replaced_at_once_and_so_is_the_next(string failover, string shell) =>
        shared.OnAsync(Lab.Of(failover, shell).WithFastFailover(), async lab =>
        {
            await UntilWatched(lab);
            lab.Write(100);
            for (var round = 0; round < 3; round++)
            {
                var primary = lab.Primary();
                primary.Kill();
                await Eventually.Equal(1, () => lab.FirstShard.Count(node => node.Role is "master"), story: lab.Logs);
                primary.Start();
                await lab.Form();
                await UntilWatched(lab);
                Assert.NotSame(primary, lab.Primary());
            }
            Assert.Equal(100, lab.Count());
        });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_primary_that_returns_empty_at_once_starts_no_second_failover() =>
        shared.OnAsync(Lab.Sentinel().WithFastFailover(), async lab =>
        {
            await UntilWatched(lab);
            lab.Write(100);
            for (var round = 0; round < 4; round++)
            {
                var primary = lab.Primary();
                primary.Kill();
                primary.LoseEverything();
                primary.Start();
                await lab.WaitForReplication();
                await lab.Form();
                await UntilWatched(lab);
            }
            Assert.Equal(100, lab.Count());
            Assert.DoesNotContain(lab.Sentinels, sentinel => sentinel.HasLogged("+try-failover"));
        });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_closed_connection_is_no_proof_while_the_primary_answers() =>
        shared.OnAsync(Lab.Sentinel().WithFastFailover(), async lab =>
        {
            await UntilWatched(lab);
            foreach (var type in (string[])["replica", "normal", "pubsub"])
                lab.First.Ask("CLIENT", "KILL", "TYPE", type);

            await UntilWatched(lab);
            Assert.Same(lab.First, lab.Primary());
            Assert.DoesNotContain(Code, lab.Logs(), StringComparison.Ordinal);
        });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task The_replica_with_the_most_data_takes_over_although_a_sentinel_died_too() =>
        shared.OnAsync(Lab.Sentinel().WithFastFailover(), keep: false, test: async lab =>
        {
            await UntilWatched(lab);
            var (behind, ahead) = (lab.Nodes[1], lab.Nodes[2]);
            behind.Ask("CONFIG", "SET", "masterauth", "wrong");
            behind.Ask("CLIENT", "KILL", "TYPE", "master");
            lab.Write(100);
            lab.Sentinels[0].Kill();
            lab.First.Kill();

            await Eventually.Equal(("master", ahead.Address), () => (ahead.Role, behind.PrimaryAddress), story: lab.Logs);
            Assert.Equal(100, lab.Count());
            Assert.All(lab.Sentinels[1..], sentinel => Assert.Equal(ahead.Address, sentinel.NamedPrimary));
        });

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_an_unfinished_election_a_replica_stands_only_if_no_sentinel_is_silent(bool isLeaderSilent)
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        await UntilWatched(lab);
        var (leader, replica) = (lab.Sentinels[2], lab.Nodes[1]);
        string[] vote = ["SENTINEL", "IS-MASTER-DOWN-BY-ADDR", .. lab.First.Address.Split(':'), "1", leader.Ask("SENTINEL", "MYID")!];
        lab.Sentinels.ForEach(sentinel => sentinel.Ask(vote));
        lab.First.Kill();
        await Eventually.Equal(true, () => lab.Sentinels.TrueForAll(s => s.Ask("SENTINEL", "MASTER", "mymaster")!.Contains("disconnected", StringComparison.Ordinal)));
        if (isLeaderSilent)
            leader.Freeze();

        await Functions.Run("sh", $"NODE_HOME='{replica.Home}'\nload node\nfor _ in 1 2 3; do hand_over dead $ME {lab.First.Address} || :; done");

        var expected = isLeaderSilent ? ("slave", lab.First.Address) : ("master", replica.Address);
        Assert.Equal(expected, (replica.Role, lab.Sentinels[0].NamedPrimary));
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("turned off")]
    [ThoroughData("paused")]
    [ThoroughData("announced")]
    public async Task In_other_cases_the_sentinels_replace_the_primary_after_the_detection_time(string how)
    {
        using var lab = await Lab.Sentinel(nodes: 2).WithFastFailover().Up();
        await UntilWatched(lab);
        var replica = lab.Nodes[1];
        if (how is "turned off")
            lab.WithoutFastFailover();
        if (how is "announced")
            await Functions.Run("sh", $"NODE_HOME='{lab.First.Home}'\nload node\nannounce_planned_stop");
        lab.SetDetectionTime(5000);
        if (how is "paused")
            lab.First.Freeze();
        else
            lab.First.Kill();

        await Eventually.Equal(("master", true), () => (replica.Role, lab.Sentinels.Exists(sentinel => sentinel.HasLogged("+elected-leader"))), story: lab.Logs);
        Assert.False(replica.HasLogged(Code));
    }

    /// <summary>Raises the detection time, which <c>form</c> resets, and waits until every replica of the first shard watches its primary.</summary>
    private static Task UntilWatched(Lab lab)
    {
        lab.SetDetectionTime(600_000);
        var replicas = lab.FirstShard.Count() - 1;
        return Eventually.Equal((replicas, replicas), () => (lab.Primary().Watchers, lab.FirstShard.Count(node => node.Info("master_link_status") is "up")), story: lab.Logs);
    }
}
