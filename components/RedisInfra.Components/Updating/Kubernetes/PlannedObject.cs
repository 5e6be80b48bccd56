using System.Text.Json.Nodes;
using Pulumi;

namespace RedisInfra.Components.Kubernetes;

/// <summary>A Kubernetes object that a deployment registers, with its arguments after the patches.</summary>
internal sealed record PlannedObject(string Deployment, Resource Resource, ResourceArgs Args)
{
    public string Kind => Resource.GetResourceType().Split(':')[^1];

    /// <summary>Identifies the resource in the deployment's record.</summary>
    public string Key => $"{Kind} {Resource.GetResourceName()}";

    /// <summary>A Job gets a new name whenever it is created, so it meets no existing object.</summary>
    public bool HasFixedName => Kind != "Job";

    /// <summary>Waits for the arguments. A preview's unknown values are left out.</summary>
    public async Task<JsonObject> ReadManifestAsync()
    {
        var members = InputReader.MembersOf(Args);

        // This Secret's content is known only once the other objects are running.
        if (Key == $"Secret {Deployment}-verification")
            members.Remove("stringData");
        return (await InputReader.ToJsonAsync(members))!.AsObject();
    }
}
