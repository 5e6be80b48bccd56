using System.Net;

namespace RedisInfra.Verification.Tests;

public sealed class ClientOriginsTests
{
    private const string Answer = """
        d-0 4000 6379 10.0.0.7 60
        d-1 4000 6379 10.0.0.8 60
        d-0 4001 6379 ::ffff:10.0.0.8 60
        d-0 4002 6379 fd00::9 60
        d-0 4003 6379 10.0.0.7 60
        d-0 4003 6380 10.0.0.8 60
        d-0 4004 6379 10.0.0.2 60
        d-0 4005 6379 <script> 60
        """;

    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch.AddYears(50);

    private static readonly ClientOrigins s_origins = new(ProxyQuery.Parse("10.0.0.1", Answer, s_now))
    {
        Proxies = ["10.0.0.1"],
        Gateways = ["10.0.0.2"],
        Pods = new Dictionary<IPAddress, ClientPod>
        {
            [IPAddress.Parse("10.0.0.1")] = new("redis/d-proxy-a", "redis/d-proxy-*", "k1"),
            [IPAddress.Parse("10.0.0.7")] = new("shop/web-a", "shop/web-*", "k1") { CreatedAt = s_now.AddHours(-1) },
            [IPAddress.Parse("10.0.0.8")] = new("shop/web-b", "shop/web-*", "k2"),
        },
    };

    [Theory]
    [InlineData("d-0", "10.0.0.1:4000", null, "pod shop/web-a SameMachine")]
    [InlineData("d-1", "10.0.0.1:4000", null, "pod shop/web-b OtherMachine")]
    [InlineData("d-0", "10.0.0.1:4001", null, "pod shop/web-b OtherMachine")]
    [InlineData("d-0", "10.0.0.1:4002", null, "[fd00::9] Unknown")]
    [InlineData("d-0", "10.0.0.1:4003", 6380, "pod shop/web-b OtherMachine")]
    [InlineData("d-0", "10.0.0.1:4003", null, "the proxy 10.0.0.1 Unknown")]
    [InlineData("d-0", "10.0.0.1:4004", null, "the proxy 10.0.0.2 None")]
    [InlineData("d-0", "10.0.0.1:4005", null, "the proxy 10.0.0.1 Unknown")]
    [InlineData("d-0", "10.0.0.7:4001", null, "pod shop/web-a None")]
    [InlineData("d-0", "10.0.0.9:4001", null, "10.0.0.9 None")]
    public void A_connection_is_named_only_as_far_as_it_is_known(string node, string address, int? nodePort, string expected)
    {
        var origin = s_origins.Of(SeenConnection.Of(node, address) with { NodePort = nodePort });

        Assert.Equal(expected, $"{origin.Place} {origin.Hop}");
    }

    [Theory]
    [InlineData("10.0.0.1:4000", 60, "pod shop/web-a")]
    [InlineData("10.0.0.1:4000", 70, "the proxy 10.0.0.1")]
    [InlineData("10.0.0.7:4000", 4000, "10.0.0.7")]
    public void An_old_entry_is_not_blamed_on_the_next_owner_of_its_port_or_address(string address, int age, string expected) =>
        Assert.Equal(expected, s_origins.Of(SeenConnection.Of("d-0", address) with { At = s_now.AddSeconds(-age) }).Place);
}
