using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The scripts' decisions while DNS returns a pod's previous address, under every shell.</summary>
public sealed class StaleNameTests
{
    private const string Clock = """
        clock=0 IN_POD=yes REQUEST_TIMEOUT=1 MASTER_NAME=m
        ticks() { TICKS=$((clock * 100)); }
        sleep() { clock=$((clock + 1)); }

        """;

    public static TheoryData<string> Shells => Functions.Shells;

    [Theory, Runs(Tier.Ci, Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_stopping_primary_waits_a_limited_time_until_it_and_the_sentinels_can_reach_a_replica(string shell) => Assert.Equal(
        "30:a:1\n45:fails\n0:\nlog [awaiting-candidate]\nlog [awaiting-candidate]",
        await Functions.Run(shell, Clock + """
            FAILOVER=sentinel PEERS=a:1 DNS_SECONDS=45 replicas=slave0:ip=a,port=1,state=online,lag=0
            info() { printf 'role:master\n%s\n' "$replicas"; }
            call() { if [ "$clock" -lt 20 ]; then printf 'replica-announce-ip\nanother\n'; else printf 'replica-announce-ip\na\n'; fi; }
            sentinels_reach() { [ "$clock" -ge "$reached" ]; }
            try() { clock=0 SWITCHOVER_SECONDS=10 reached=$1; await_candidates || REPLICAS=fails; echo "$clock:${REPLICAS% }"; }
            try 30
            try 99
            call() { false; }
            replicas=''; try 0
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Shells))]
    public async Task A_sentinel_drops_its_connections_to_a_server_that_it_knows_under_another_name(string shell) => Assert.Equal(
        "log b:1 [sentinel-misdirected]\nb:1 ends 7",
        await Functions.Run(shell, """
            LOOPBACK=127.0.0.1
            call() {
              case "$2 $3" in
                'INFO server') echo "run_id:of-${1%:*}" ;;
                'CONFIG GET') printf 'replica-announce-ip\n%s\n' "${1%:*}" ;;
                'SENTINEL MYID') echo 0123456789 ;;
                'CLIENT LIST') printf 'id=%s addr=x name=%s age=1\n' 6 sentinel-ffffffff-cmd 7 sentinel-01234567-cmd 8 application ;;
                'CLIENT KILL') echo "$1 ends $5" >&2 ;;
              esac
            }
            end_misdirected_links "a:1 of-a${NL}b:1 of-b${NL}c:1 "
            end_misdirected_links "a:1 of-b${NL}b:1 of-b"
            """));
}
