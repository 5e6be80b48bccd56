using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>Applies the <see cref="KubernetesGuards"/> to a rendering. It compares with the cluster if the deployment is there, and otherwise with the earlier manifests.</summary>
internal sealed class RenderedPreflight(PreflightRequest request, DeploymentUpdate update, KubernetesNeeds needs, EarlierRendering earlier)
{
    /// <inheritdoc cref="KubernetesPreflight.RunAsync"/>
    public async Task<PreflightResult> RunAsync(KubernetesAccess? access, KeyCensus? counted)
    {
        ClusterFacts? live = null;
        var notes = new List<SettingAdvice>();
        try
        {
            if (access is not null)
                live = await new ClusterFactsReader(access).ReadAsync(update.Next, needs);
            else if (!earlier.StatefulSets.IsEmpty)
                notes.Add(NotRun(earlier.WhyNoCluster!));
        }
        catch (CommandException e)
        {
            notes.Add(NotRun(e.Message));
        }

        var isDeployed = live is { StatefulSets.IsEmpty: false };
        var facts = isDeployed ? live! : (live ?? new([])) with { StatefulSets = earlier.StatefulSets };
        var guards = new KubernetesGuards(facts, update.Next, needs);

        // Without the cluster, only the user can know that the form Job has completed.
        var isDrained = !isDeployed || await guards.Shards.IsDrainedAsync(counted, request, access!);
        earlier.Decide(new(facts, guards.Shards.CountDraining(isDrained, isDeployedByPulumi: false)));

        var hint = isDeployed ? "" : ". If the earlier manifests were never applied, render into an empty directory";
        var errors = isDeployed || earlier.FormerName is null ? guards.Errors(update.StartsEmpty) : [RenameRules.TakesPlaceOf(earlier.FormerName)];
        return new()
        {
            Errors = [.. errors.Select(error => error with { Message = error.Message + hint })],
            Losses = [.. guards.Storage.Losses()],
            Advice = [.. guards.Advice(), .. notes],
        };
    }

    private SettingAdvice NotRun(string reason)
    {
        var outcome = earlier.StatefulSets.IsEmpty ? "were skipped" : "compared with the earlier manifests only";
        return new("", $"the guards on StatefulSets, volumes and shards {outcome}: {reason} [guards-not-run]", IsWarning: true);
    }
}
