using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A server that answers late still gets its users and passwords.</summary>
public sealed class SlowServerTests
{
    // The server needs five seconds for each reply, and the client starts as fast as on an idle host.
    private const string SlowServer = """
        REQUEST_TIMEOUT=1 NODES=$ME NODE_KIND=data AUTH=yes WORK=$(mktemp -d)
        trap 'rm -rf "$WORK"' EXIT
        SECRETS_DIR=$WORK DATA_DIR=$WORK
        for file in operator replication users.acl.sum; do echo old >"$WORK/$file"; done
        echo 'user shop reset on' | tee "$WORK/data.acl" >"$WORK/users.acl"
        echo 'user shop' >"$WORK/$ME.astray"
        call() {
          [ "$REQUEST_TIMEOUT" -gt 5 ] || return 124
          [ $# -gt 1 ] || { cut -d ' ' -f 1-3 >>"$WORK/received" && echo OK; }
        }

        """;

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task Form_restores_its_users(string shell) => Assert.Equal(
        "ACL SETUSER shop\n1\nlog 10.0.0.9:6379",
        await Functions.Run(shell, SlowServer + """restore_settings "$ME"; cat "$WORK/received"; echo "$REQUEST_TIMEOUT" """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task A_rotation_reaches_it(string shell) => Assert.Equal(
        "ACL SETUSER shop\nCONFIG SET masterauth",
        await Functions.Run(shell, SlowServer + """apply_secrets; cat "$WORK/received" """));
}
