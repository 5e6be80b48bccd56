namespace RedisInfra.Topology;

/// <summary>A tunnel to the nodes of a deployment that this machine cannot connect to directly, under the addresses that the nodes announce.</summary>
internal interface INodeGateway
{
    /// <summary>Names the route for reports, such as <c>the Kubernetes API server (port-forward)</c>.</summary>
    string Description { get; }

    /// <summary>Opens an unencrypted byte stream to an address. If nothing listens there, the first read may be the one that fails.</summary>
    /// <exception cref="IOException">The address cannot be reached.</exception>
    Task<Stream> ConnectAsync(string host, int port, CancellationToken cancellation);

    /// <summary>Runs a command of a <see cref="NodeControl"/>. Returns its output and a description of the failure, which is null on success.</summary>
    Task<(string Output, string? Failed)> RunAsync(string command, TimeSpan timeout, CancellationToken cancellation);
}
