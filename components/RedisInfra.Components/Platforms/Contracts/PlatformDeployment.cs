using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The outputs of the resources that a platform registered for a deployment.</summary>
/// <param name="Plan">The deployment's plan.</param>
/// <param name="Nodes">The planned nodes. Empty for a managed service.</param>
/// <param name="Bootstrapped">Resolves once the deployment has been bootstrapped. Its value has no meaning.</param>
/// <param name="Clients">The addresses that applications connect to. Resolves with <paramref name="Bootstrapped"/>.</param>
/// <param name="Running">The description of the running deployment. Resolves once the deployment has been bootstrapped.</param>
internal sealed record PlatformDeployment(
    RedisPlan Plan, ImmutableArray<RunningNode> Nodes, Output<string> Bootstrapped, Output<ClientTarget> Clients,
    Output<RunningDeployment> Running)
{
    /// <inheritdoc cref="DeployedNodes.Network"/>
    public Output<string>? Network { get; init; }

    /// <inheritdoc cref="DeployedNodes.Revision"/>
    public Output<string>? Revision { get; init; }

    /// <inheritdoc cref="DeployedNodes.TrackedInputs"/>
    public ImmutableArray<TrackedInput> TrackedInputs { get; init; } = [];

    /// <inheritdoc cref="DeployedNodes.LastResource"/>
    public Resource? LastResource { get; init; }

    /// <inheritdoc cref="ServiceEndpoint.Keys"/>
    public (Output<string> Primary, Output<string> Secondary)? Keys { get; init; }

    /// <summary>Null if the platform has no outputs of its own.</summary>
    public PlatformOutputs? Outputs { get; init; }

    /// <summary>When the earliest certificate expires. Null if the deployment has no certificates of its own.</summary>
    public Output<DateTimeOffset?> CertificatesEnd { get; init; } = Output.Create(default(DateTimeOffset?));
}
