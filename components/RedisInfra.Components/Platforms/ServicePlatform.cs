using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// A managed service, where a provider runs the servers and a deployment is one endpoint. Derive from this type to add your own platform, and list
/// its assembly in <c>redisinfra:assemblies</c> so that stack files can use it.
/// </summary>
public abstract record ServicePlatform : RedisPlatform
{
    public override bool TakesPassword => false;

    /// <summary>Returns a plan without nodes, because the service reports its own address.</summary>
    public override RedisPlan Plan(string name, RedisArgs args)
    {
        var asked = args.Topology.Shape(args.Settings);
        var failover = asked.ReplicasPerPrimary > 0 ? FailoverMode.Service : FailoverMode.None;
        return PlanWithoutNodes(name, args.Topology, asked with { Failover = failover });
    }

    /// <summary>Registers the resources that create the service. Give each resource the child options from the request.</summary>
    protected abstract ServiceEndpoint Order(PlatformRequest request);

    internal override bool OffersDrill(DrillKind drill) => drill == DrillKind.Crash;

    internal sealed override PlatformDeployment Deploy(PlatformRequest request)
    {
        var plan = request.Deployment.Plan;
        var record = ((Redis)request.Parent).Record;
        var timeout = record is not null && request.Deployment.Verify ? EndpointWait.ReadTimeout() : TimeSpan.Zero;
        var endpoint = Order(request);

        // Applications get the address only after the wait, so that they are not created before the name resolves.
        var address = record is null || !Engine.IsUpdate
            ? endpoint.Address
            : Output.Tuple(endpoint.Address, endpoint.Service).Apply(t => WaitForNewEndpointAsync(t.Item1, t.Item2));
        var target = address.Apply(known => ClientTarget.Of(known, plan.Shape.Slots > 0 ? EndpointPurpose.Seed : EndpointPurpose.Primary, endpoint.Tls));
        var running = Output.Tuple(address, endpoint.Password, endpoint.Service).Apply(t => RunningAt(t.Item1, t.Item3) with { Password = t.Item2 });
        return new(plan, [], target.Apply(t => t.Entry.Host), target, running) { Keys = endpoint.Keys, Outputs = endpoint.Outputs };

        async Task<NodeAddress> WaitForNewEndpointAsync(NodeAddress known, RunningService service)
        {
            if (await record!.ChangeRouteAsync(Digest.Of($"{known} {endpoint.Route}")))
                await EndpointWait.UntilReachableAsync(RunningAt(known, service), timeout);
            return known;
        }

        RunningDeployment RunningAt(NodeAddress known, RunningService service) => new()
        {
            Name = plan.Deployment,
            Topology = plan.Topology,
            Platform = Kind,
            Shape = plan.Shape,
            Nodes = [new() { Name = endpoint.Name ?? plan.Deployment, Kind = NodeKind.Data, Role = NodeRole.Primary, Host = known.Host, Port = known.Port }],
            Tls = endpoint.Tls,
            Service = service,
            Budgets = request.Settings.Verification.Budgets,
        };
    }
}
