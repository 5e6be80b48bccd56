using System.Collections.Immutable;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Describes a stack file's deployments as one set. The stack's outputs remember the last update.</summary>
/// <param name="checkHosts">Throws if a host is not ready.</param>
internal sealed class StackFileSource(StackConfig config, PreviousUpdate previous, Action<StackConfig> checkHosts) : IUpdateSource
{
    private readonly ClusterDeletion _deletion = new(config.Cluster, config.ClusterConsent);

    public ProgramEngine Engine => config.Engine;

    public IEnumerable<ResolvedDeployment> Planned => Guarded.Deployments;

    /// <summary>Set by <see cref="CompleteAsync"/>.</summary>
    public ClusterMemory? ClusterMemory { get; private set; }

    /// <summary>The deployments whose place a preview does not know yet.</summary>
    private IEnumerable<string> Postponed => config.Deployments.Where(d => d.References.PostponesGuards).Select(d => d.Name);

    private StackConfig Guarded => config with { Deployments = config.Deployments.RemoveAll(d => d.References.PostponesGuards) };

    public async Task<PreflightRequest> CompleteAsync(PreflightRequest request)
    {
        var platforms = new KnownPlatforms(PulumiCli.ProjectDirectory(), request.Owner.Stack);
        var cluster = await StackCluster.BeforeUpdateAsync(config, previous);
        ClusterMemory = cluster.Memory;

        // In another cluster, the guards would only describe the consequences.
        StackConfig.ThrowIfAny(ClusterMemory?.Validate() ?? []);

        // A deployment that is left out must not look like a removal.
        var remembered = previous.Deployments.RemoveAll(running => Postponed.Contains(running.Name, StringComparer.Ordinal));
        request = request with
        {
            Deployments = StackPreflight.Describe(await cluster.AddToAsync(Guarded)),
            SettingsPath = StackPreflight.Path,
            Memory = new(remembered, previous.Settings) { Begun = ClusterMemory?.Begun ?? [], HasEveryDeployment = StackProgram.IsRunning },
            AccessOf = cluster.AccessOf,
            OtherLocations = platforms.LocationsOf,
            Unlisted = request.InspectsHosts && remembered.IsEmpty ? platforms.ListDeployments() : [],
            Confirmed = config.Confirm.RemoveRange(Postponed),
        };
        return _deletion.AddTo(request, previous.OwnedCluster);
    }

    public IEnumerable<SettingError> Validate(bool guardsPassed)
    {
        // After a refused move, the deployment's own ports would be reported as in use.
        if (guardsPassed)
            checkHosts(Guarded);
        return
        [
            .. _deletion.ValidateUpdate(previous.OwnedCluster),
            .. AksBackupDefaults.ValidateUpdate(config, previous.BackupsName, Pulumi.Deployment.Instance.StackName),
            .. Engine.IsUpdate && Engine.IsLive ? SampleBackups.Errors(config.Deployments) : [],
        ];
    }

    public ImmutableArray<SettingChange> ChangedSettingsOf(DeploymentUpdate update) =>
        SettingChange.Between(previous.SettingValuesOf(update.Name), ConfigOf(update.Name).SettingValues(EncryptedSettings.Read()));

    public IEnumerable<string> SecretSettingsOf(string name) => ConfigOf(name).SecretSettings();

    public string InstructionsFor(IEnumerable<Confirmation> confirmations) =>
        StackPreflight.Instructions(Pulumi.Deployment.Instance.StackName, confirmations);

    public DrillHistory? FindDrills(string name, DeploymentRevision revision)
    {
        if (previous.Records.GetValueOrDefault(name) is not { } record)
            return null;
        var written = ConfigOf(name).Written.Select(setting => $"{setting.Key}={setting.Value.Value}");
        return new(revision.FromStackOutput(record.Revision, written)) { OwesAll = record.AwaitsDrills, Results = record.Drills };
    }

    private DeploymentConfig ConfigOf(string name) => config.Deployments.Single(deployment => deployment.Name == name);
}
