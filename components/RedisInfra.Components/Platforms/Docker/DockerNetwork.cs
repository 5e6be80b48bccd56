using Pulumi;
using Pulumi.Docker;
using Pulumi.Docker.Inputs;

namespace RedisInfra.Components.Docker;

/// <summary>A deployment's network, as its nodes and helpers join it.</summary>
/// <param name="Loopback">The container of <see cref="DockerLoopback"/>, if the deployment has one.</param>
internal sealed record DockerNetwork(Network Resource, Container? Loopback)
{
    /// <summary>Connects a container to the network and publishes its ports, or makes it share the namespace that does both. Set its labels first.</summary>
    public void Join(ContainerArgs args, ContainerNetworksAdvancedArgs endpoint, Action<ContainerArgs> publish)
    {
        if (Loopback is null)
        {
            endpoint.Name = Resource.Name!;
            args.NetworksAdvanced = [endpoint];
            publish(args);
            return;
        }

        // Docker stores the id even if it is given a name, and the provider would report that as a change.
        args.NetworkMode = Output.Format($"container:{Loopback.Id}");
        args.Hostname = null;
        args.Labels.Add(new ContainerLabelArgs { Label = EngineHints.NetworkOfLabel, Value = Loopback.Name! });
    }
}
