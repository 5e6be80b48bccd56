using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>A tunnel that has the log of one node, and answers a command with its own text.</summary>
internal sealed class LogTunnel(string name, string log) : INodeGateway, INodeLogs, IGatewayReader
{
    public GatewayReport Report { get; init; } = new([]);

    public string Description => "a test tunnel";

    public Task<string> ReadLogAsync(RunningNode node, int lines, CancellationToken cancellation) => Task.FromResult(node.Name == name ? log : "");

    public Task<GatewayReport> ReadGatewayAsync(CancellationToken cancellation) => Task.FromResult(Report);

    public Task<Stream> ConnectAsync(string host, int port, CancellationToken cancellation) => throw new NotSupportedException();

    public Task<(string Output, string? Failed)> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation) =>
        Task.FromResult<(string, string?)>((command, null));
}
