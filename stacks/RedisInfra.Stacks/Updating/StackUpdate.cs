using System.Collections.Immutable;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>The update of a stack file's deployments under the Pulumi engine, after its guards have passed.</summary>
/// <param name="Checked">The guards' result for each component, by deployment name.</param>
internal sealed record StackUpdate(PulumiUpdate Sequence, PreviousUpdate Previous, ImmutableDictionary<string, CheckedUpdate> Checked)
{
    /// <summary>Checks all deployments, reports all errors together, describes the impact of the update, and begins it. Blocks until then.</summary>
    /// <param name="isProgram">Whether the stack file is the whole program. The hosts are then checked too, but only if the guards find no error, because that would report a moved deployment's own ports as in use.</param>
    /// <exception cref="Pulumi.RunException">A guard refuses the update.</exception>
    /// <exception cref="Topology.SettingsException">A host is not ready.</exception>
    public static StackUpdate Guard(StackConfig config, bool isProgram)
    {
        UpdateLock.Hold();
        var previous = Task.Run(PreviousUpdate.ReadAsync).GetAwaiter().GetResult();

        // A preview leaves out a deployment whose place is not known yet. It must not look like a removal.
        var postponed = config.Deployments.Where(d => d.References.PostponesGuards).Select(d => d.Name).ToHashSet(StringComparer.Ordinal);
        config = config with { Deployments = config.Deployments.RemoveAll(d => postponed.Contains(d.Name)), Confirm = config.Confirm.RemoveRange(postponed) };
        previous = previous with { Deployments = previous.Deployments.RemoveAll(running => postponed.Contains(running.Name)) };
        if (isProgram && HostInspection.IsEnabled)
            config = config with { Deployments = [.. config.Deployments.Select(d => d with { Platform = d.Platform.WithDefaultProvider() })] };
        var request = Task.Run(() => RequestAsync(config, previous)).GetAwaiter().GetResult();
        var deletion = new ClusterDeletion(config.Cluster, config.ClusterConsent);
        request = deletion.AddTo(request, previous.OwnedCluster);
        var sequence = new PulumiUpdate(request, confirmations => StackPreflight.Instructions(request.Owner.Stack, confirmations));
        var updates = Task.Run(() => sequence.GuardAsync(hasPassed =>
        {
            if (hasPassed && isProgram)
                config.CheckHosts();
            var ownership = request.InspectsHosts ? StackRules.OwnedByOtherEngine(config.Deployments, DeploymentEngine.Pulumi) : [];
            return deletion.ValidateUpdate(previous.OwnedCluster).Concat(ownership);
        })).GetAwaiter().GetResult();
        var impacts = PrepareImpactsAsync(new(request), config, previous, updates).GetAwaiter().GetResult();
        Task.Run(sequence.BeginAsync).GetAwaiter().GetResult();
        return new(sequence, previous, updates.ToImmutableDictionary(
            update => update.Name, update => new CheckedUpdate(update) { Impact = impacts.GetValueOrDefault(update.Name) }, StringComparer.Ordinal));
    }

    private static async Task<PreflightRequest> RequestAsync(StackConfig config, PreviousUpdate previous)
    {
        var platforms = new KnownPlatforms(PulumiCli.ProjectDirectory(), PulumiUpdate.Owner.Stack);
        var cluster = await StackCluster.BeforeUpdateAsync(config, previous);
        return PulumiUpdate.Request(StackPreflight.Describe(cluster.AddTo(config))) with
        {
            SettingsPath = StackPreflight.Path,
            Memory = new(previous.Deployments, previous.Settings),
            AccessOf = cluster.AccessOf,
            OtherLocations = platforms.LocationsOf,
            Unlisted = HostInspection.IsEnabled && previous.Deployments.IsEmpty ? platforms.ListDeployments() : [],
            Confirmed = config.Confirm,
        };
    }

    private static async Task<Dictionary<string, string?>> PrepareImpactsAsync(
        ChangeImpactLog log, StackConfig config, PreviousUpdate previous, ImmutableArray<DeploymentUpdate> updates)
    {
        var impacts = new Dictionary<string, string?>(StringComparer.Ordinal);

        // Print no impact for a new stack, because Pulumi's own diff already shows that everything is created.
        foreach (var update in updates.Where(update => update.Previous is not null || !previous.Deployments.IsEmpty))
        {
            var settings = config.Deployments.Single(deployment => deployment.Name == update.Name).SettingValues(EncryptedSettings.Read());
            impacts[update.Name] = await log.PrepareUpdateAsync(update, SettingChange.Between(previous.SettingValuesOf(update.Name), settings));
        }

        foreach (var removed in previous.Deployments.Where(running => updates.All(update => update.Name != running.Name)))
            await log.WriteRemovalAsync(removed);
        return impacts;
    }
}
