using System.Net;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>The evidence of <c>diagnose</c> names the clients behind a proxy.</summary>
public sealed class ClientTracesTests
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch.AddYears(50);

    private static readonly ClientOrigins s_origins =
        new(ProxyQuery.Parse("10.0.0.1", "node-0 1 6379 10.0.0.7 9\nnode-0 2 6379 10.0.0.7 9\nnode-0 3 6379 10.0.0.8 9", s_now))
        {
            Proxies = ["10.0.0.1"],
            Pods = new Dictionary<IPAddress, ClientPod> { [IPAddress.Parse("10.0.0.7")] = new("shop/web-a", "shop/web-*", "k1") },
        };

    [Fact]
    public void The_clients_of_one_proxy_are_separate_groups()
    {
        var reply = string.Join('\n', Enumerable.Range(1, 4).Select(port => $"addr=10.0.0.1:{port} user=shop cmd=get"));
        var traces = new ClientTraces
        {
            Replies = [new("node-0", $"{reply}\naddr=10.0.0.1:5 name=redisinfra-proxy:8404 user=default cmd=info")],
            Logged = ClientList.ParseLogged("node-1", "full: 9 addr=10.0.0.1 name= user=shop; 8 addr=10.0.0.7 name= user=shop; [client-groups]"),
            SlowCommands = [],
            Denials = [],
            Faults = [],
        };

        Assert.Equal(
            ["2 pod shop/web-a", "1 10.0.0.8", "1 the proxy 10.0.0.1", "9 the proxy 10.0.0.1", "8 pod shop/web-a"],
            traces.GroupBy(s_origins).Select(group => $"{group.Connections} {group.Place}"));
    }

    [Fact]
    public void A_slow_command_names_the_pod()
    {
        var entry = new SlowLogEntry(s_now.ToUnixTimeSeconds(), 900_000, ["KEYS"u8.ToArray()], "10.0.0.1:1", "web");

        Assert.Equal("web at pod shop/web-a", entry.ToCommand("node-0", firstKey: 0, isFast: false).With(s_origins).Client);
    }

    [Fact]
    public void A_denial_names_the_pod()
    {
        var denial = new Denial("node-0", IsLogin: true, "shop", "10.0.0.1", Command: null, Count: 1) { Connection = new("node-0", "10.0.0.1", 2) };

        Assert.Equal(("10.0.0.7", "shop/web-a"), (denial.With(s_origins).Address, denial.With(s_origins).Pod));
    }

    [Fact]
    public void A_dropped_client_names_the_pod()
    {
        const string Line = "7:M 01 Jan 2020 00:00:00.000 # Client id=9 addr=10.0.0.1:2 flags=N user=shop closed for overcoming of output buffer limits.";

        MessageAssert.Contains("shop/web-a", LoggedFault.Of("node-0", LogEntry.Of(new(s_now, Line)))!.With(s_origins).Detail);
    }
}
