using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A hand-over that stalls or ends halfway erases no later primary's writes, and leaves a primary.</summary>
public sealed class LateHandOverTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_role_command_is_lost_if_the_node_was_promoted_since_its_premise_was_checked()
    {
        using var lab = await Lab.Manual(nodes: 2).Up();
        var node = lab.Nodes[1];

        await node.RunFunctions("""
            REQUEST_TIMEOUT=15
            promote_meanwhile() {
              until call "$ME" CLIENT LIST | grep -q cmd=multi; do :; done
              make_primary "$ME" true
            }
            change_role "$ME" "${FIRST%:*} ${FIRST##*:}" promote_meanwhile
            """);

        Assert.Equal("master", node.Role);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("announce_primary")]
    [ThoroughData("announce_exchange")]
    [ThoroughData("finish_exchange")]
    [ThoroughData("attach_peers")]
    public async Task A_switchover_that_stalls_does_not_undo_a_later_election(string step)
    {
        using var lab = await Lab.Sentinel().Up();
        var candidate = lab.Nodes[1];
        var stall = Path.Combine(lab.DeploymentHome, "stall");
        // The candidate must still be a primary when the switchover goes on.
        await candidate.EndLoops();
        var switchover = SwitchOverWithStall(lab, candidate, step, stall);
        await Eventually.Equal(true, () => File.Exists(stall), story: lab.Logs);
        candidate.Freeze();
        var elected = lab.Nodes[2];
        lab.First.Ask("CONFIG", "SET", "replica-priority", "200");
        await Eventually.Equal(true, () => AllName(lab, elected), story: lab.Logs);
        await Eventually.Equal("OK", () => elected.Ask("SET", "key", "later"), story: lab.Logs);

        lab.SetDetectionTime(600_000);
        candidate.Thaw();
        File.Delete(stall);
        await switchover;

        Assert.Equal((true, "master", "later"), (AllName(lab, elected), elected.Role, elected.Ask("GET", "key")));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_late_announcement_does_not_keep_the_old_primary_from_answering_the_sentinels()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var candidate = lab.Nodes[1];
        var stall = Path.Combine(lab.DeploymentHome, "stall");
        lab.SetDetectionTime(600_000);
        var switchover = SwitchOverWithStall(lab, candidate, "announce_exchange", stall);
        await Eventually.Equal(true, () => File.Exists(stall), story: lab.Logs);

        // A sentinel sends this on the connection that carries its pings.
        await Eventually.Equal("0", () => lab.First.Ask("PUBLISH", "hello", "1"), story: lab.Logs);
        Assert.StartsWith("-READONLY", lab.First.Ask("SET", "key", "1"), StringComparison.Ordinal);

        File.Delete(stall);
        await switchover;
        await Eventually.Equal((true, "OK"), () => (AllName(lab, candidate), candidate.Ask("SET", "key", "1")), story: lab.Logs);
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData(true)]
    [ThoroughData(false)]
    public async Task An_only_replica_that_was_announced_but_not_promoted_takes_the_role(bool primaryReturns)
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var replica = lab.Nodes[1];
        lab.SetDetectionTime(600_000);
        lab.Write(10);
        lab.First.Kill();
        await replica.RunFunctions("REQUEST_TIMEOUT=15; observe_sentinels; announce_primary $ME");
        if (primaryReturns)
            lab.First.Start();

        await Eventually.Equal(("master", "10"), () => (replica.Role, replica.Ask("DBSIZE")), story: lab.Logs);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_replica_that_is_promoted_late_does_not_keep_the_role()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var late = lab.Nodes[1];
        // The sentinels demote it after four of these periods.
        lab.Sentinels.ForEach(sentinel => sentinel.Ask("SENTINEL", "DEBUG", "publish-period", "600000"));
        await Eventually.Equal("armed", () => late.LoopState);

        Assert.Equal("OK", late.Ask("REPLICAOF", "NO", "ONE"));

        await Eventually.Equal(lab.First.Address, () => late.PrimaryAddress, story: lab.Logs);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_restarted_node_is_not_elected_in_its_first_sync_while_the_new_primary_stalls()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var (old, successor) = (lab.First, lab.Nodes[1]);
        await old.Run("stop");
        lab.Write(100);
        successor.Ask("CONFIG", "SET", "rdb-key-save-delay", "100000");
        old.Start();
        await Eventually.Equal("slave", () => old.Role, story: lab.Logs);

        successor.Freeze();
        await Eventually.Equal(true, () => old.Role is "master" || lab.Sentinels.Exists(s => s.HasLogged("no-good-slave")), story: lab.Logs);
        successor.Thaw();

        await lab.Form();
        Assert.Equal(100, lab.Count());
    }

    private static bool AllName(Lab lab, Node primary) =>
        lab.Sentinels.TrueForAll(sentinel => sentinel.NamedPrimary == primary.Address);

    /// <summary>Switches over, and waits before that step for as long as the file that it creates exists.</summary>
    private static Task<string> SwitchOverWithStall(Lab lab, Node candidate, string step, string stall) => lab.First.RunFunctions($$"""
        eval "$(cat "$SCRIPTS"/handover*.sh | sed 's/^{{step}}()/late_step()/')"
        {{step}}() {
          [ -e '{{stall}}.seen' ] || touch '{{stall}}' '{{stall}}.seen'
          while [ -e '{{stall}}' ]; do sleep 0.1; done
          late_step "$@"
        }
        PROMOTABLE={{candidate.Address}} HANDOVER_SECONDS=60
        switch_over || :
        """);
}
