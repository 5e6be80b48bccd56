using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>The Kubernetes tests run this check against a real gateway.</summary>
public sealed class ExternalCheckTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_missing_record_and_a_closed_port_are_named_and_fail_only_on_request(bool mustBeReachable)
    {
        using var unused = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        unused.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ((IPEndPoint)unused.LocalEndPoint!).Port;
        var addresses = ImmutableSortedDictionary<string, NodeAddress>.Empty
            .Add("d-0", new("missing.example.test", port))
            .Add("d-1", new("closed.example.test", port));
        var check = new ExternalCheck(new(addresses, mustBeReachable)) { ResolveAsync = ResolveAsync };

        var finding = await check.RunOnceAsync(Deployments.Context(Deployments.Replication, Deployments.Healthy()));

        Assert.Equal(!mustBeReachable, finding.IsHealthy);
        var text = mustBeReachable ? finding.Detail : finding.Warning;
        Assert.Matches($@"missing\.example\.test.*\[external-name-missing\].*closed\.example\.test:{port}.*\[external-port-closed\]", text);
    }

    [Theory]
    [InlineData(GatewayState.Serving, "[external-port-closed]")]
    [InlineData(GatewayState.Unknown, "[external-port-closed]")]
    [InlineData(GatewayState.Down, "[gateway-down]")]
    [InlineData(GatewayState.Full, "[gateway-full]")]
    public async Task The_firewall_is_not_blamed_for_a_fault_of_the_gateway(GatewayState state, string code)
    {
        using var unused = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        unused.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var address = new NodeAddress("closed.example.test", ((IPEndPoint)unused.LocalEndPoint!).Port);
        var context = ContextWith(ImmutableSortedDictionary<string, NodeAddress>.Empty.Add("d-0", address), state);

        var finding = await new ExternalCheck(context.Deployment.External!) { ResolveAsync = ResolveAsync }.RunOnceAsync(context);

        Assert.EndsWith(code, Assert.Single(finding.Problems), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(GatewayState.Down, GatewayState.Hung, false, "[gateway-down] ... [gateway-hung]")]
    [InlineData(GatewayState.Down, GatewayState.Serving, true, "[gateway-down]")]
    [InlineData(GatewayState.Full, GatewayState.Saturated, true, "[gateway-full] ... [gateway-saturated]")]
    [InlineData(GatewayState.Unknown, GatewayState.Unknown, true, "[gateway-unknown]")]
    public async Task The_gateways_check_fails_only_if_no_pod_relays(GatewayState first, GatewayState second, bool passes, string codes)
    {
        var finding = await new GatewayCheck().RunOnceAsync(ContextWith(ImmutableSortedDictionary<string, NodeAddress>.Empty, first, second));

        Assert.Equal(passes, finding.IsHealthy);
        MessageAssert.Contains(codes, passes ? finding.Warning! : finding.Detail);
    }

    private static VerificationContext ContextWith(ImmutableSortedDictionary<string, NodeAddress> addresses, params GatewayState[] states)
    {
        var pods = states.Select((state, index) => new GatewayStatus { Pod = $"g-{index}", Container = "proxy", State = state, Evidence = "so" });
        var deployment = Deployments.Replication with
        {
            External = new(addresses, MustBeReachable: true),
            Gateway = new LogTunnel("", "") { Report = new([.. pods]) },
        };
        return Deployments.Context(deployment, Deployments.Healthy());
    }

    private static Task<IPAddress[]> ResolveAsync(string host, CancellationToken stop) => host == "closed.example.test"
        ? Task.FromResult<IPAddress[]>([IPAddress.Loopback])
        : throw new SocketException((int)SocketError.HostNotFound);
}
