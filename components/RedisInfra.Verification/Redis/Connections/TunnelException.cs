namespace RedisInfra.Verification;

/// <summary>A tunnel could not connect to a node. Unlike a connection that the server closes, this says nothing about the server's settings.</summary>
internal sealed class TunnelException(string message, Exception? inner = null) : IOException(message, inner)
{
    /// <summary>Whether the tunnel's user lacks a right.</summary>
    public bool IsForbidden { get; init; }
}
