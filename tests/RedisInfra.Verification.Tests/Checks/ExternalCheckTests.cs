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

    private static Task<IPAddress[]> ResolveAsync(string host, CancellationToken stop) => host == "closed.example.test"
        ? Task.FromResult<IPAddress[]>([IPAddress.Loopback])
        : throw new SocketException((int)SocketError.HostNotFound);
}
