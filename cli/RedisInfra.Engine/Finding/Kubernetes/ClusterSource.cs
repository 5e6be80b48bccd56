using System.Collections.Immutable;
using RedisInfra.Components;
using RedisInfra.Stacks;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>Finds a stack's Kubernetes deployments in their cluster. The cluster's objects describe them, because outputs and stack files may be outdated.</summary>
internal sealed class ClusterSource(StackSession session, ClusterSelector selector) : IDeploymentSource
{
    /// <summary>Whether the operation needs the live nodes. If false, the cluster is contacted only if no outputs describe the stack.</summary>
    public bool NeedsNodes { get; init; } = true;

    /// <exception cref="CommandException">The stack file places deployments in the cluster, and none of them was found.</exception>
    public async Task<SourceAnswer> FindAsync(CancellationToken stop)
    {
        try
        {
            return new(EngineChoice.UsesKubernetes(session) ? await FindPlannedAsync(stop) : null);
        }
        catch (CommandException e) when (e.Code == ClusterChoice.NoKubeconfig)
        {
            session.Error($"the cluster alone would be enough, but {e.Message}");
            return new();
        }
    }

    /// <summary>Replaces the Kubernetes deployments of Pulumi's outputs or a targets file by the live ones. The others stay as they are.</summary>
    public async Task<DeployedStack> ConnectAsync(DeployedStack stack, CancellationToken stop)
    {
        if (!NeedsNodes || !stack.Deployments.Any(IsOnKubernetes))
            return stack;
        var lookup = CreateLookup(TryReadConfiguration(), stack.Outputs["kubeconfig"]?.ToString());
        async Task<RunningDeployment> FindLiveAsync(RunningDeployment known)
        {
            if (!IsOnKubernetes(known))
                return known;
            var live = await lookup.Value.FindAsync(KubernetesAccess.NamespaceOf(known), known.Name, known.OperatorPassword, stop);
            return live with
            {
                IsProduction = known.IsProduction,
                Budgets = known.Budgets,
                DrillHold = known.DrillHold,
                Waivers = known.Waivers,
                DefaultMayFlush = known.DefaultMayFlush,
                AlertsByMetric = known.AlertsByMetric,
            };
        }

        var results = await Task.WhenAll(stack.Deployments.Select(known => TryAsync(known.Name, () => FindLiveAsync(known))));
        var deployments = results.Zip(stack.Deployments, (result, known) => result.Running ?? known);
        PrintClusters(deployments);
        return stack with { Deployments = [.. deployments], Unreachable = FailuresOf(results) };
    }

    private async Task<DeployedStack> FindPlannedAsync(CancellationToken stop)
    {
        var config = session.ReadSettings().Config;
        var lookup = CreateLookup(config, kubeconfig: null);
        async Task<RunningDeployment> FindLiveAsync(DeploymentConfig planned)
        {
            var platform = (KubernetesPlatform)planned.Platform;
            var live = await lookup.Value.FindAsync(platform.Namespace, planned.Name, operatorPassword: null, stop);
            var settings = planned.Settings;
            return live with
            {
                IsProduction = config.Production.IsProduction || (config.Production.From == ProductionChoice.Source.Name && StackName.WasProduction(session.Stack)),
                Budgets = planned.Settings.Verification.Budgets,
                DrillHold = planned.Settings.Verification.Hold,
                Waivers = ProductionRules.WaiversOf(planned.Topology, platform, settings),
                DefaultMayFlush = settings.Auth.DefaultMayFlush,
                AlertsByMetric = AlertMetrics.Of(planned.Plan, settings),
            };
        }

        var onKubernetes = config.Deployments.Where(planned => planned.Platform is KubernetesPlatform);
        var results = await Task.WhenAll(onKubernetes.Select(planned => TryAsync(planned.Name, () => FindLiveAsync(planned))));
        if (Array.TrueForAll(results, result => result.Running is null))
            throw results[0].Failure!;

        foreach (var other in config.Deployments.Where(planned => planned.Platform is not KubernetesPlatform))
            session.Warn($"{other.Name}: is left out, because only Pulumi's state describes a deployment on platform `{other.Platform.Kind}` [needs-pulumi-state]");
        ImmutableArray<RunningDeployment> running = [.. results.Select(result => result.Running).OfType<RunningDeployment>()];
        var accesses = running.Select(PlatformAccess.Of).Cast<KubernetesAccess>();
        var owners = await Task.WhenAll(accesses.Select(access => DeploymentOwner.FindAsync(access, stop)));
        PrintClusters(running);
        return new(session, StackSource.Cluster, running)
        {
            IsRendered = !owners.Any(owner => owner is { IsPulumi: true }),
            Unreachable = FailuresOf(results),
        };
    }

    private static bool IsOnKubernetes(RunningDeployment deployment) => deployment.Platform == DeploymentSpec.Kubernetes;

    private static async Task<LookupResult> TryAsync(string name, Func<Task<RunningDeployment>> find)
    {
        try
        {
            return new(name, await find(), null);
        }
        catch (CommandException e)
        {
            return new(name, null, e);
        }
    }

    private static ImmutableSortedDictionary<string, CommandException> FailuresOf(LookupResult[] results) => results
        .Where(result => result.Failure is not null)
        .ToImmutableSortedDictionary(result => result.Name, result => result.Failure!, StringComparer.Ordinal);

    // Lazy, so that a missing kubeconfig becomes the failure of each deployment that needs it.
    private Lazy<DeploymentLookup> CreateLookup(StackConfig? config, string? kubeconfig) =>
        new(() => new(selector.Select(config?.Cluster, kubeconfig), session.Project.Name, session.Stack));

    // The stack file is optional here, because outputs and targets describe the deployments without it.
    private StackConfig? TryReadConfiguration()
    {
        try
        {
            return EngineChoice.ConfiguresDeployments(session) ? session.ReadSettings().Config : null;
        }
        catch (Exception e) when (e is CommandException or SettingsException)
        {
            return null;
        }
    }

    private void PrintClusters(IEnumerable<RunningDeployment> deployments)
    {
        foreach (var access in deployments.Select(PlatformAccess.Of).OfType<KubernetesAccess>())
            session.Note($"{access.Name}: namespace {access.Namespace} of {access.Cluster.Description}");
    }

    /// <summary>A deployment that was found in the cluster, or the reason why it was not.</summary>
    private sealed record LookupResult(string Name, RunningDeployment? Running, CommandException? Failure);
}
