using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The scripts' decisions in states that real servers rarely reach, tested with stubs under every shell.</summary>
[Runs(Needs.OnlyCpu)]
public sealed class DecisionTests
{
    private const string Files = """
        DATA_DIR=$(mktemp -d)
        trap 'rm -r "$DATA_DIR"' EXIT
        cd "$DATA_DIR"

        """;

    public static TheoryData<string> Shells => Functions.Shells;

    [Theory, Runs(Needs.Redis, "busybox")]
    [InlineData("check_choices")]
    [InlineData("check_verdicts")]
    [InlineData("check_reports")]
    [InlineData("check_starting_roles")]
    public async Task The_candidate_and_the_write_gate_follow_from_the_observation(string table)
    {
        foreach (var (shell, server) in Functions.ShellsWithServers)
            Assert.Equal("", await Functions.RunInWorld(shell, server, "failover.sh", table));
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_cluster_address_has_the_open_port_in_the_format_of_every_version(string shell) => Assert.Equal(
        "10.0.0.1:7\n10.0.0.1:7\n10.0.0.1:7\nname:7",
        await Functions.Run(shell, """
            printf '10.0.0.1:%s\n' 7@9 7@9,,tls-port=0,shard-id=a 0@9,,tls-port=7,shard-id=a 0@9,name,tls-port=7,shard-id=a | by_name
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_reply_of_the_shared_client_counts_only_between_the_marks_of_its_own_node(string shell)
    {
        // b lacks its last mark, c its first, and the client times out in e.
        var output = await Functions.Run(shell, """
            WORK=$(mktemp -d)
            trap 'rm -r "$WORK"' EXIT
            call_in_turn() { printf '%s\n' begin=a:1 '#a' '' x end=a:1 begin=b:1 '#b' '#c' end=c:1 begin=d:1 '#d' end=d:1 begin=e:1 '#e'; }
            query_in_parallel() { echo "again $*"; }
            query_nodes a:1 b:1 c:1 d:1 e:1
            cat "$WORK"/*
            call_in_turn() { echo "shared $*" >&2; }
            query_nodes a:1 b:1 c:1 d:1 e:1 >/dev/null
            """);
        Assert.Equal("again b:1 c:1 e:1\n#a\n\nx\n#d\nshared marked_queries a:1 d:1", output);
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task Form_inspects_less_often_until_something_changes(string shell) => Assert.Equal(
        "0.2 0.4 0.6 0.8 1.0 1.0 0.2 0.4 2.6",
        await Functions.Run(shell, """
            FAILOVER=manual FORM_SECONDS=60 REQUEST_TIMEOUT=1 differences='a a a a a a b b slow '
            prepare_queries() { :; }
            repair_replication() { :; }
            restore_persistence_modes() { :; }
            restore_all_settings() { :; }
            sleep() { printf '%s ' "$1"; }
            inspect_deployment() {
              UNMET=${differences%% *} differences=${differences#* }
              [ "$UNMET" != slow ] || UNMET=b REQUEST_TIMEOUT=9
            }
            form
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_renewed_certificate_is_retried_until_the_server_accepts_it(string shell) => Assert.Equal(
        "restart\nlog [certificate-rejected]\nfailed\ntls-cert-file",
        await Functions.Run(shell, Files + """
            TLS=yes SECRETS_DIR=. LOADED_TLS=loaded
            touch tls.crt tls.key ca.crt
            check_serving() { true; }
            log() { echo "$LOG_PREFIX: $*"; }
            needs_restart() { echo restart; }
            NODE_KIND=sentinel; reload_certificate
            call() { false; }
            NODE_KIND=data; (reload_certificate) || echo failed
            call() { echo "$4" >&2; }
            reload_certificate; reload_certificate
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task No_node_is_promoted_while_a_removed_primary_can_still_switch_over(string shell) => Assert.Equal(
        "asked:\nunheard:\nwaits\npaused:\ngone:\na:1 leads\nlog dropped:1 [no-answer]",
        await Functions.Run(shell, """
            NODES='a:1 b:1'
            last_reply() { printf 'role:slave\nmaster_host:dropped\nmaster_port:1\n'; }
            call() { [ "$state" != asked ] || echo default; }
            has_server() { [ "$state" = unheard ]; }
            is_paused() { [ "$state" = paused ]; }
            is_overloaded() { false; }
            waited() { [ "$state" = paused ] || { echo waits; false; }; }
            best_of() { echo "$1"; }
            hand_over() { echo "$2 leads"; }
            for state in asked unheard paused gone; do echo "$state:"; choose_primary_without_sentinels; done
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_primary_with_old_files_stops_waiting_for_a_dead_replica_but_never_for_a_busy_one(string shell) => Assert.Equal(
        "BUSY: waits waits waits\nCould not connect: primary primary primary\nlog a:1 [peer-overloaded]",
        await Functions.Run(shell, """
            PEERS=a:1 FIRST=$ME LAST=primary EMPTY=no DATA_END='stream 5' FAILING_OVER=no ANSWERING='s t u' REQUEST_TIMEOUT=1 MAJORITY=2 UNLISTED_REPLICAS=''
            ORDER="$ME $PEERS" PERSISTENCE_MODE=rdb WAIT_FOR_LATEST=no
            measure_request_timeout() { :; }
            waited() { :; }
            shard_peers() { echo a:1; }
            cli() { echo "$reply_to_all"; false; }
            for reply_to_all in BUSY 'Could not connect'; do
              ROLE=''; decide_without_failover; manual=${ROLE:-waits}
              ROLE=''; decide_as_named; sentinel=${ROLE:-waits}
              if settle_shard_primary; then cluster=primary; else cluster=waits; fi
              echo "$reply_to_all: $manual $sentinel $cluster"
            done
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task An_outdated_primary_promotes_a_replica_only_if_every_peer_answers(string shell) => Assert.Equal(
        "without b:1:\nwith b:1:\npromotes a:1",
        await Functions.Run(shell, """
            FIRST=$ME LAST=primary EMPTY=no AHEAD=' a:1' LOADING='' STANDINGS='a:1 yes stream 9' REQUEST_TIMEOUT=1
            waited() { :; }
            cli() { echo 'Could not connect'; false; }
            give_way_to() { echo "promotes $1"; }
            echo 'without b:1:'; MISSING=b:1; decide_primary_that_lacks_data
            echo 'with b:1:'; MISSING=''; decide_primary_that_lacks_data
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_replica_of_a_removed_node_takes_its_planned_role(string shell) => Assert.Equal(
        "primary\na:1",
        await Functions.Run(shell, Files + """
            echo 'replicaof dropped 1' >redis.conf
            PEERS=a:1 ORDER="$ME a:1"
            for FIRST in $ORDER; do last_role; done
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_container_leaves_the_deployment_only_if_it_was_removed_from_the_plan(string shell) => Assert.Equal(
        "stop\nstop\nleave",
        await Functions.Run(shell, Files + """
            mkdir conf
            echo 'NODES=a:1 SENTINELS=b:1' >conf/deployment.env
            DEPLOYMENT_HOME=.
            load() { :; }
            for ME in a:1 b:1 c:1; do how_to_stop; done
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_switchover_that_one_replica_refuses_is_offered_to_the_next(string shell) => Assert.Equal(
        "b:1 leads\nlog a:1 [switchover]\nlog b:1 [switchover]",
        await Functions.Run(shell, """
            FAILOVER=manual ORDER="$ME a:1 b:1" HANDOVER_SECONDS=60 REQUEST_TIMEOUT=1
            await_candidates() { REPLICAS='a:1 b:1' WAIT_START=$(now); }
            is_durable_replica() { :; }
            hand_over() { [ "$2" = b:1 ]; }
            await_followers() { echo "$1 leads"; }
            switch_over
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_reconcile_without_progress_fails_and_reports_what_is_missing(string shell) => Assert.Equal(
        "failed at 60\nlog [no-progress]\nlog a:1",
        await Functions.Run(shell, """
            FAILOVER=manual FORM_SECONDS=60 REQUEST_TIMEOUT=1 NODES='' SENTINELS='' clock=0
            now() { echo "$clock"; }
            sleep() { clock=$((clock + 20)); }
            inspect_deployment() { UNMET='a:1 is silent'; }
            prepare_queries() { :; }
            repair_replication() { :; }
            restore_persistence_modes() { :; }
            form || echo "failed at $clock"
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_primary_whose_switchover_fails_logs_that_and_stops(string shell) => Assert.Equal(
        $"stops\nlog {Codes.SwitchoverFailed}",
        await Functions.Run(shell, """
            NODE_KIND=data STOPPING=$(mktemp) FAILING_BACK=''
            await_server() { :; }
            switch_over_dropped_primaries() { :; }
            switch_over() { false; }
            record_aof_offset_now() { :; }
            shut_down() { echo stops; }
            stop
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task The_name_of_the_largest_key_is_remembered_but_never_passed_as_an_argument(string shell) => Assert.Equal(
        "private has 50\n b:1=80",
        await Functions.Run(shell, """
            LARGEST=0 INCOMING='' MEASURED_MOVES='' MOVE_METHOD=migrate MOVE_STALL_SECONDS=60 METER_SECONDS=60
            cli() { shift 8; case $* in '0 0 - b:1 9 0') echo 7 50 private b:1 9 50 ;; '7 50 - b:1 9 50') echo 0 50 - b:1 9 80 ;; *) false ;; esac; }
            small_enough() { echo "$2 has $3"; }
            measure_keys a:1 b:1 9 0
            echo "$INCOMING"
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_migration_has_ended_although_its_source_was_replaced_just_after_it(string shell) => Assert.Equal(
        "running\nmoved\nmoved",
        await Functions.Run(shell, """
            for slots in 30 20 0; do migration_state "slots:$slots${NL}running:0${NL}trimming:0" slots:10 20 10; done
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_failure_of_the_cluster_manager_is_logged_with_its_error(string shell) => Assert.Equal(
        $"log a:1 {Codes.ClusterManagerFailed}",
        await Functions.Run(shell, """
            NODES='' MOVE_STALL_SECONDS=60
            client() { printf '%s\n' '[ERR] Node a:1 is not empty' 'last line' && false; }
            cluster_manager --cluster rebalance a:1 || :
            """));
}
