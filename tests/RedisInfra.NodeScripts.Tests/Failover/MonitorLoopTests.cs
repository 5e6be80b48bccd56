using System.Text.RegularExpressions;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The monitor loop that repairs a node on platforms where nothing else watches it.</summary>
public sealed class MonitorLoopTests
{
    /// <summary>Stubs for a cluster of two primaries and this node, a replica. Each node announces its own host name.</summary>
    private const string Cluster = """
        call() { case $* in *'CLUSTER NODES') echo "$nodes" ;; *announce-ip) printf 'cluster-announce-ip\n10.0.0.33\n' ;;
          *cluster-port) printf 'cluster-port\n%s\n' "${bus_port:-0}" ;; *) echo "asks $*" >&2 ;; esac; }
        info() { printf 'role:slave\nmaster_host:10.0.0.1\nmaster_port:6379\nmaster_link_status:up\n'; }
        FAILOVER=cluster ROUND=1 HEALTHY_ROUNDS=0 BALANCED=no TLS='' NODE_NAME=failsafe-shard-0-1 PEERS='failsafe-shard-0-0:6379 failsafe-shard-1-0:6379'
        first='aaaa000000000000000000000000000000000000 10.0.0.1:6379@16379,failsafe-shard-0-0 master - 0 1 1 connected 0-8191'
        second='bbbb000000000000000000000000000000000000 10.0.0.2:6379@16379,failsafe-shard-1-0 master - 0 1 2 connected 8192-16383'
        me='cccc000000000000000000000000000000000000 10.0.0.9:6379@16379,failsafe-shard-0-1 myself,slave aaaa000000000000000000000000000000000000 0 1 1 connected'

        """;

    public static TheoryData<string> Shells => Functions.Shells;

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_healthy_cluster_node_sends_no_repair_command(string shell) =>
        Assert.Equal("", await RepairLinksAsync(shell, ""));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_node_with_a_new_id_replicates_from_the_primary_of_its_shard(string shell)
    {
        const string stranger = "me='cccc000000000000000000000000000000000000 10.0.0.9:6379@16379,failsafe-shard-0-1 myself,master - 0 1 0 connected'\n";
        Assert.Equal(
            "log\nasks 10.0.0.9:6379 CLUSTER REPLICATE aaaa000000000000000000000000000000000000", await RepairLinksAsync(shell, stranger));
        Assert.Equal("", await RepairLinksAsync(shell, stranger + "me=\"$me 16383\"\n"));
        Assert.DoesNotContain("REPLICATE", await RepairLinksAsync(shell, stranger + "first=$(echo \"$first\" | sed 's/ master/ master,fail/')\n"), StringComparison.Ordinal);
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_replica_of_a_demoted_primary_moves_to_the_new_one_and_does_not_take_over(string shell) => Assert.Equal(
        "asks 127.0.0.1:6379 CLUSTER REPLICATE bbbb000000000000000000000000000000000000",
        await Functions.Run(shell, Cluster + """
            FAILOVER=cluster LOOPBACK=127.0.0.1 TICKS=0
            ticks() { TICKS=$((TICKS + 100)); }
            observe_nodes() { echo "observes $*"; }
            most_primaries_lost() { :; }
            begin_watching_link
            nodes=$first$NL$second$NL$me
            for _ in 1 2; do watch_link slave up 0 100 before; done
            nodes="${first%% master*} slave ${second%% *} 0 1 1 connected$NL$second$NL$me"
            for _ in 1 2; do watch_link slave up 0 100 after; done
            ORDER=''; ! is_successor 10.0.0.1:6379
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_replica_with_a_steady_link_looks_for_its_shards_primary_twice_a_minute(string shell) => Assert.Equal(
        "2 4 8 16 32 62 92",
        await Functions.Run(shell, """
            FAILOVER=cluster LOOPBACK=127.0.0.1
            ticks() { TICKS=$((second * 100)); }
            follow_shard_primary() { printf '%s ' "$second"; }
            begin_watching_link
            for second in $(seq 100); do watch_link slave up 0 100 steady; done
            """));

    [Theory, Runs(Needs.Redis)]
    [InlineData("yes", "a", "no")] // it synchronized before the first sample
    [InlineData("yes", "none none", "restarted")]
    [InlineData("yes", "none a", "no")]
    [InlineData("", "a a", "restarted")] // an earlier loop found it stale
    [InlineData("", "a b", "no")]
    public async Task A_replica_that_synchronized_between_two_samples_is_eligible(string isFirstLoop, string histories, string stale) =>
        Assert.Equal(stale, await Functions.Run("sh", $$"""
            IS_FIRST_LOOP={{isFirstLoop}} RESUMED=yes
            clear_stale() { STALE=no; }
            begin_watching_link
            STALE=restarted
            for history in {{histories}}; do
              begin_sample
              add_to_sample master_replid "$history"
              [ "$history" != none ] || add_to_sample master_link_down_since_seconds -1
              watch_history
            done
            echo "$STALE"
            """));

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_chained_replica_moves_to_the_primary_long_after_its_link_has_changed()
    {
        using var lab = await Lab.Cluster().Up();
        lab.SetDetectionTime(60_000);
        var primary = lab.Primary();
        var (middle, chained) = (lab.FirstShard.Single(node => node != primary), lab.Nodes[2..4].Single(node => node.Role is "slave"));
        chained.Kill();
        ReplaceInFile(chained, "data/nodes.conf", @"myself,slave \w+", $"myself,slave {middle.Ask("CLUSTER", "MYID")}");
        // This hides the chain from the loop.
        ReplaceInFile(chained, "secrets/users.acl", "user operator .*", "$0 -cluster|nodes");
        chained.Start();
        await Eventually.Equal((middle.Address, "up"), () => (chained.PrimaryAddress, chained.Info("master_link_status")));

        // A primary pings its replicas every ten seconds, so the link has been steady for that long after two pings.
        foreach (var _ in Enumerable.Range(0, 2))
        {
            var offset = chained.Info("master_repl_offset");
            await Eventually.TrueAsync(() => chained.Info("master_repl_offset") != offset);
        }

        Assert.Equal("OK", chained.Ask("ACL", "SETUSER", "operator", "+cluster|nodes"));
        await Eventually.Equal(primary.Address, () => chained.PrimaryAddress, seconds: 90, story: lab.Logs);
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_failed_peer_gets_a_CLUSTER_MEET_at_its_new_address(string shell)
    {
        const string met = "log failsafe-shard-1-0:6379\nasks 10.0.0.9:6379 CLUSTER MEET 10.0.0.33 6379 16379";
        const string failed = "second=$(echo \"$second\" | sed 's/ master - / master,fail - /')\n";
        Assert.Equal(met, await RepairLinksAsync(shell, failed));
        Assert.EndsWith(" 6379 16479", await RepairLinksAsync(shell, "bus_port=16479\n" + failed), StringComparison.Ordinal);
        Assert.Equal(met, await RepairLinksAsync(shell, "second='bbbb000000000000000000000000000000000000 10.0.0.2:6379@16379 master,fail - 0 1 2 disconnected'\n"));
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_replica_reconnects_to_its_primarys_new_address(string shell) => Assert.Equal(
        "log 10.0.0.11:6379\nasks 10.0.0.9:6379 CLUSTER REPLICATE aaaa000000000000000000000000000000000000",
        await RepairLinksAsync(shell, "first=$(echo \"$first\" | sed 's/10.0.0.1:/10.0.0.11:/')\n"));

    [Theory, Runs(Tier.Ci, Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_replica_is_promoted_if_one_zone_or_host_has_half_of_the_primaries(string shell)
    {
        const string hosts = """
            setting() { case $1 in *-0-0:*) echo "{title} on $A" ;; *-1-0:*) echo "{title} on $B" ;; *) echo "{title} on $NODE_HOST" ;; esac; }
            ROUND=$SPREAD_ROUNDS A=one B=one NODE_HOST=two PLANNED_FILES=''
            hand_over() { echo "hands over $*" >&2; }

            """;
        const string promoted = "log\nhands over planned 10.0.0.9:6379";
        Assert.Equal(promoted, await RepairLinksAsync(shell, hosts));
        Assert.Equal(promoted, await RepairLinksAsync(shell, hosts + "A=a/1 B=a/2 NODE_HOST=b/3\n"));
        Assert.Equal("", await RepairLinksAsync(shell, hosts + "NODE_HOST=one\n"));
        // The replica has no AOF yet.
        Assert.Equal("", await RepairLinksAsync(shell, hosts + "PLANNED_FILES=aof\n"));
        // Another replica has a lower id, and goes first.
        Assert.Equal("", await RepairLinksAsync(shell, hosts + "me=$me$NL$(echo \"$me\" | sed 's/^cccc/0000/; s/myself,//')\n"));
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task Data_nodes_reload_a_renewed_certificate_and_sentinels_restart_one_at_a_time(string shell)
    {
        const string renewal = """
            certificate_changed() { :; }
            reload_certificate() { echo renews; }
            call() { echo "asks $*" >&2; }
            date() { echo "$SECONDS_NOW"; }
            has_invalid_certificate() { [ "$1" = "${LAGGING-}" ]; }
            LOOPBACK=127.0.0.1 SENTINELS='10.0.0.7:26379 10.0.0.8:26379' PEERS='a:1 b:1'

            """;
        Assert.Equal("renews", await Functions.Run(shell, renewal + "NODE_KIND=data\nload_renewed_certificate"));
        Assert.Equal(
            "log\nasks 10.0.0.9:6379 SHUTDOWN",
            await Functions.Run(shell, renewal + "NODE_KIND=sentinel\nfor SECONDS_NOW in 0 60 120; do load_renewed_certificate; done"));
        Assert.Equal("", await Functions.Run(shell, renewal + "NODE_KIND=sentinel LAGGING=b:1\nfor SECONDS_NOW in 0 60 120; do load_renewed_certificate; done"));
    }

    private static Task<string> RepairLinksAsync(string shell, string change) =>
        Functions.Run(shell, Cluster + change + "nodes=\"$first\n$second\n$me\"\nrepair_cluster_links");

    private static void ReplaceInFile(Node node, string file, string pattern, string replacement)
    {
        var text = File.ReadAllText(Path.Combine(node.Home, file));
        HomeWriter.Write(node, file, Regex.Replace(text, pattern, replacement, RegexOptions.None, TimeSpan.FromSeconds(10)));
    }
}
