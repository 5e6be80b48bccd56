using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The connection details for an application that has its own ACL user.</summary>
public sealed class RedisUser
{
    internal RedisUser(Output<RunningDeployment> running, string name, Func<string, Output<string?>, ClientView> viewOf)
    {
        Password = Output.CreateSecret(running.Apply(r => r.Users![name].Password));
        var clients = viewOf(name, Password);
        ConnectionString = clients.ConnectionString;
        Uri = clients.Uri;
        Variables = clients.Variables;
        External = clients.External;
    }

    /// <summary>The user's password. Null if it is stored in an existing secret of the platform. Secret.</summary>
    public Output<string?> Password { get; }

    /// <summary>A connection string for StackExchange.Redis. Secret.</summary>
    public Output<string> ConnectionString { get; }

    /// <summary>Like <see cref="Redis.Uri"/>, but with the user's name. Secret.</summary>
    public Output<string> Uri { get; }

    /// <summary>Like <see cref="Redis.Variables"/>, plus REDIS_USERNAME, and with sentinels SENTINEL_USERNAME and SENTINEL_PASSWORD.</summary>
    public ImmutableSortedDictionary<string, Output<string>> Variables { get; }

    /// <inheritdoc cref="Redis.External"/>
    public ExternalConnection? External { get; }
}
