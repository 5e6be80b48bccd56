using System.Collections.Concurrent;
using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>A tunnel that routes every host name to one host, and records the streams that it opens.</summary>
internal sealed class CountingTunnel(string realHost) : INodeGateway
{
    public ConcurrentBag<Stream> Streams { get; } = [];

    /// <summary>How long it takes to open a stream.</summary>
    public TimeSpan Latency { get; init; }

    public string Description => "a test tunnel";

    public async Task<Stream> ConnectAsync(string host, int port, CancellationToken cancellation)
    {
        await Task.Delay(Latency, TimeProvider.System, cancellation);
        var stream = await RawConnectionFactory.OpenAsync(realHost, port, encryption: null, tunnel: null, cancellation);
        Streams.Add(stream);
        return stream;
    }

    public Task<(string Output, string? Failed)> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation) =>
        throw new NotSupportedException();
}
