using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>One user's connection details for applications outside Kubernetes (<see cref="ServiceSettings.Domain"/>).</summary>
public sealed class ExternalConnection
{
    internal ExternalConnection(ClientView clients)
    {
        Endpoints = clients.Endpoints;
        ConnectionString = clients.ConnectionString;
        Uri = clients.Uri;
        Variables = clients.Variables;
    }

    /// <inheritdoc cref="Redis.Endpoints"/>
    public Output<ImmutableDictionary<string, ImmutableArray<string>>> Endpoints { get; }

    /// <inheritdoc cref="Redis.ConnectionString"/>
    public Output<string> ConnectionString { get; }

    /// <inheritdoc cref="Redis.Uri"/>
    public Output<string> Uri { get; }

    /// <summary>The same variables as inside the cluster, with the external addresses.</summary>
    public ImmutableSortedDictionary<string, Output<string>> Variables { get; }
}
