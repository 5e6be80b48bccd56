using System.Collections.Immutable;

namespace RedisInfra.Stacks;

/// <summary>The Pulumi program that the CLI deploys.</summary>
/// <param name="Read">
/// Reads and checks configuration (by full key), for a root directory and a stack. Throws <see cref="Topology.SettingsException"/>.
/// </param>
/// <param name="Define">Registers the stack's resources and returns its outputs.</param>
/// <param name="Targets">Reads the output <c>targets</c>.</param>
internal sealed record StackDefinition(
    Func<IReadOnlyDictionary<string, string>, string, string, StackConfig> Read,
    Func<IDictionary<string, object?>> Define,
    Func<string, ImmutableArray<Topology.RunningDeployment>> Targets)
{
    public static StackDefinition Redis { get; } = new(
        StackConfig.ReadOnThisMachine,
        () => RedisDeployments.OfStackForEmbeddedEngine().Outputs,
        StackProgram.ReadTargets)
    { ReadDeployed = StackConfig.ReadDeployed };

    /// <inheritdoc cref="StackConfig.ReadDeployed"/>
    public Func<IReadOnlyDictionary<string, string>, string, string, StackConfig> ReadDeployed { get; init; } = Read;

    /// <summary>Does the same as <see cref="Define"/>, with the secrets and servers that deployments already have.</summary>
    public Func<IReadOnlyDictionary<string, SecretReuse>, IReadOnlyDictionary<string, DeployedServer>, IDictionary<string, object?>> DefineOverDeployed { get; init; } =
        (secrets, servers) => RedisDeployments.OfStackForEmbeddedEngine(secrets, servers).Outputs;

    /// <summary>Describes the configured deployments for the preflight.</summary>
    public Func<StackConfig, ImmutableArray<PlannedDeployment>> Describe { get; init; } = config => StackPreflight.Describe(config);
}
