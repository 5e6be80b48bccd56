using System.Globalization;
using Pulumi;
using RedisInfra.Components.Azure;

namespace RedisInfra.Components;

/// <summary>The outputs of a deployment on Azure. An id resolves once its resource exists, but the host and port only once Redis is ready.</summary>
public sealed class AzureOutputs
{
    internal AzureOutputs(Redis redis)
    {
        var children = redis.PlatformOutputs.Apply(outputs => (AzureChildren)outputs!);
        ServiceId = children.Apply(c => c.Service.Id);
        DatabaseId = children.Apply(c => IdOf(c.Database));
        PrivateEndpointId = children.Apply(c => IdOf(c.PrivateEndpoint));
        ResourceGroup = children.Apply(c => c.Group);
        HostName = redis.Variables["REDIS_HOST"];
        Port = redis.Variables["REDIS_PORT"].Apply(port => int.Parse(port, CultureInfo.InvariantCulture));
    }

    /// <summary>The service's resource id, for example as the scope of a role assignment.</summary>
    public Output<string> ServiceId { get; }

    /// <summary>The database's resource id, for example as a member of another service's geo-replication group. Null for Azure Cache for Redis.</summary>
    public Output<string?> DatabaseId { get; }

    /// <summary>The private endpoint's resource id. Null without <see cref="AzureNetwork.Subnet"/>.</summary>
    public Output<string?> PrivateEndpointId { get; }

    /// <summary>The name of the service's resource group.</summary>
    public Output<string> ResourceGroup { get; }

    /// <summary>The host name that clients connect to.</summary>
    public Output<string> HostName { get; }

    /// <summary>The port that clients connect to.</summary>
    public Output<int> Port { get; }

    private static Output<string?> IdOf(CustomResource? resource) => resource?.Id.Apply(id => (string?)id) ?? Output.Create((string?)null);
}
