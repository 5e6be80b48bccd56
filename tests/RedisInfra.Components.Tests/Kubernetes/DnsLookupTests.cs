using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>The lookups of <c>dns.sh</c>, with a double of <c>getent</c>.</summary>
[Runs(Needs.Linux)] // it runs a pod's script
public sealed class DnsLookupTests
{
    [Theory]
    [InlineData("continue")] // glibc
    [InlineData("break")] // Alpine
    public async Task A_missing_pod_does_not_hide_the_others(string afterUnknownName)
    {
        var run = await ChildProcess.RunAsync(["sh", "-euc", NodeScripts.Read(typeof(KubernetesPlatform).Assembly)["dns.sh"] + $$"""
            NODE_HOME=$(mktemp -d) TIMEOUT=unlimited
            trap 'rm -r "$NODE_HOME"' EXIT
            mkdir "$NODE_HOME/conf"
            echo 'HOST=self PEERS="gone:1 self:1 a:1" SENTINELS=b:2' >"$NODE_HOME/conf/node.env"
            unlimited() { shift; "$@"; }
            getent() (
              shift; result=0
              for name; do [ "$name" != gone. ] || { result=2; {{afterUnknownName}}; }; echo "192.0.2.1 ${name%.}"; done
              exit $result
            )
            look_up_nodes 1
            """]);
        Assert.Equal("192.0.2.1 a\n192.0.2.1 b\n", run.Output + run.Error);
    }
}
