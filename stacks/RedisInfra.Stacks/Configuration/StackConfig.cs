using System.Collections.Immutable;
using RedisInfra.Components;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Stacks;

/// <summary>The configuration of a stack: deployments with the defaults merged in, and how they are verified.</summary>
internal sealed record StackConfig(
    ImmutableArray<DeploymentConfig> Deployments, VerificationRequest Verification, ClusterConfig Cluster)
{
    /// <summary>The stack's environment: development, staging or production.</summary>
    public StackEnvironment Environment { get; init; }

    /// <summary>Warnings and notes about settings that are valid, with full paths.</summary>
    public ImmutableArray<SettingAdvice> Advice { get; init; } = [];

    /// <summary>The consent to a change that gives up data, by deployment. The error that refuses such a change prints the value.</summary>
    public ImmutableSortedDictionary<string, string> Confirm { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    internal ProgramEngine Engine { get; init; } = ProgramEngine.None;

    internal required ProductionChoice Production { get; init; }

    /// <summary>The production rules that the stack breaks. Only <see cref="ReadDeployed"/> returns such a configuration.</summary>
    internal ImmutableArray<SettingError> Breaches { get; init; } = [];

    /// <summary>The consent to deleting the stack's AKS cluster.</summary>
    internal string? ClusterConsent { get; init; }

    /// <summary>The consent to deploying to another Kubernetes cluster than the last update did.</summary>
    internal string? OtherClusterConsent { get; init; }

    internal const string ConfirmKey = "confirm";

    /// <summary>The prefix of all keys that RedisInfra reads.</summary>
    internal const string KeyPrefix = "redisinfra:";

    /// <summary>The keys that a stack file may have under <c>redisinfra:</c>.</summary>
    public static ImmutableArray<string> Keys { get; } =
        [ExtensionLoader.Key, "cluster", ConfirmKey, "defaults", "deployments", "environment", "verification"];

    /// <summary>Reads and validates the whole configuration. Changes nothing.</summary>
    /// <param name="config">Values by full key (<c>redisinfra:defaults</c>), structured ones as JSON.</param>
    /// <param name="rootDirectory">The project's directory.</param>
    /// <param name="stack">The stack's name.</param>
    /// <exception cref="SettingsException">The configuration is invalid. The exception lists every error.</exception>
    public static StackConfig Read(IReadOnlyDictionary<string, string> config, string rootDirectory, string stack) =>
        new StackConfigReader(rootDirectory, stack).Read(config);

    /// <summary>Like <see cref="Read"/>, but with the addresses that the deployments have, or would get, on this machine's platforms.</summary>
    internal static StackConfig ReadOnThisMachine(IReadOnlyDictionary<string, string> config, string rootDirectory, string stack) =>
        new StackConfigReader(rootDirectory, stack, asksMachine: true).Read(config);

    /// <summary>Like <see cref="ReadOnThisMachine"/>, for a command that deploys nothing. A production rule must never stop a backup or a restore.</summary>
    internal static StackConfig ReadDeployed(IReadOnlyDictionary<string, string> config, string rootDirectory, string stack) =>
        new StackConfigReader(rootDirectory, stack, asksMachine: true) { AcceptsBreaches = true }.Read(config);

    /// <summary>Checks that a Kubernetes cluster is named if a deployment needs one.</summary>
    /// <exception cref="SettingsException">No cluster is named.</exception>
    public void CheckCluster() => ThrowIfAny(Cluster.Missing(Deployments));

    /// <summary>Checks that the data now in the deployments fits the configured memory limits and numbers of shards and databases.</summary>
    /// <exception cref="SettingsException">A limit is too small. The exception lists every such limit.</exception>
    public void ValidateCapacity(IReadOnlyDictionary<string, KeyCensus> counts) => ThrowIfAny(StackRules.Capacity(Deployments, counts));

    /// <summary>Returns warnings and notes about how this configuration would affect the data and clients of the running deployments.</summary>
    public ImmutableArray<SettingAdvice> AdviseChange(IEnumerable<RunningDeployment> running) => [.. StackRules.Advice(Deployments, running)];

    /// <summary>Checks the hosts for missing programs and ports in use.</summary>
    /// <exception cref="SettingsException">A host is not ready. The exception lists every problem.</exception>
    public void CheckHosts() => ThrowIfAny(StackRules.ValidateHosts(Deployments));

    /// <summary>Throws a <see cref="SettingsException"/> with all the errors, if there are any.</summary>
    internal static void ThrowIfAny(IEnumerable<SettingError> errors)
    {
        var found = errors.ToList();
        if (found.Count > 0)
        {
            throw new SettingsException(found);
        }
    }

    /// <summary>Returns a copy whose deployments know the servers that they run.</summary>
    internal StackConfig With(IReadOnlyDictionary<string, DeployedServer> servers) => this with
    {
        Deployments = [.. Deployments.Select(d => servers.TryGetValue(d.Name, out var server) ? d.On(d.Platform with { DeployedServer = server }) : d)],
    };
}
