using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>Where a node listens, as its peers and clients reach it.</summary>
public readonly record struct NodeAddress(string Host, int Port)
{
    /// <summary>Whether <see cref="Host"/> is the path of a Unix socket. Only the source of an import can have one.</summary>
    internal bool IsUnixSocket => this is { Host: ['/', ..], Port: 0 };

    public override string ToString() => IsUnixSocket ? Host : string.Create(CultureInfo.InvariantCulture, $"{Host}:{Port}");
}
