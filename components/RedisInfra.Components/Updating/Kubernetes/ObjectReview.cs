using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>
/// Holds back a deployment's Kubernetes objects until all of them have been compared with the live ones, and then begins the
/// update. Otherwise the provider would find a conflict only when it has changed the objects before it.
/// </summary>
internal sealed class ObjectReview : IChildReview
{
    private readonly KubernetesPlatform _platform;
    private readonly CheckedUpdate _passed;
    private readonly DeploymentUpdate _update;
    private readonly ComponentRecord _record;
    private readonly List<PlannedObject> _objects = [];
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Task<KubernetesAccess?> _access;
    private readonly Task<SecretReuse?> _secrets;
    private readonly Task<IReadOnlyList<ReviewedObject>> _reviewed;
    private readonly Output<ImmutableArray<Resource>> _nothingOncePassed;
    private readonly Output<ImmutableArray<Resource>> _nothingOncePodsCanStart;

    public ObjectReview(KubernetesPlatform platform, CheckedUpdate passed, ComponentRecord record)
    {
        (_platform, _passed, _update, _record) = (platform, passed, passed.Update, record);
        _access = OutputGuard.RunAsync(FindAccessAsync);
        _secrets = OutputGuard.RunAsync(ReadSecretsAsync);
        var checking = OutputGuard.RunAsync(CheckAsync);

        // A cluster that is not known yet may take long to create, and the other deployments need not wait for that.
        if (_update.BeginsAfterReview)
            _ = passed.Reviews.Add(checking);
        _reviewed = OutputGuard.RunAsync(async () => await BeginOncePassedAsync(await checking));
        _nothingOncePassed = ReadyMarker.NothingUntil(_reviewed);
        _nothingOncePodsCanStart = _nothingOncePassed.Apply(_ => OutputGuard.RunAsync(RequirePrerequisitesAsync));
        if (Deployment.Instance.IsDryRun)
            _ = _nothingOncePassed.Apply(_ => OutputGuard.RunAsync(WarnOfMissingAsync));
    }

    public ResourceArgs Add(ResourceTransformationArgs child)
    {
        if (!child.Resource.GetResourceType().StartsWith("kubernetes:", StringComparison.Ordinal))
            return child.Args;
        var planned = new PlannedObject(_update.Name, child.Resource, child.Args);
        _objects.Add(planned);
        child.Options.DependsOn = child.Options.DependsOn.Concat(planned.IsWorkload ? _nothingOncePodsCanStart : _nothingOncePassed);
        child.Options.IgnoreChanges.AddRange(AdmissionLog.PathsToIgnore(_update, planned));
        return planned.HasFixedName ? ReviewedMetadata.AddTo(child.Args, ReviewOfAsync(planned)) : child.Args;
    }

    public void Start() => _started.SetResult();

    public Task<SecretReuse?> FindSecretsAsync() => _secrets;

    /// <summary>Waits until all objects are applied, and notes what admission has changed.</summary>
    /// <exception cref="RunException">An object is missing.</exception>
    public async Task FinishAsync()
    {
        if (await FindMissingAsync() is { } missing)
            await missing.RequireAsync(_objects);
        await AdmissionLog.RecordAsync(_update, _objects);
    }

    private async Task<ReviewedObject?> ReviewOfAsync(PlannedObject planned) =>
        (await _reviewed).FirstOrDefault(reviewed => reviewed.Planned == planned);

    // A pod that restarts without its ConfigMaps and Secrets stays down.
    private async Task<ImmutableArray<Resource>> RequirePrerequisitesAsync()
    {
        if (!_platform.Engine.IsUpdate || await FindMissingAsync() is not { } missing)
            return [];
        await missing.RequireAsync(_objects.TakeWhile(planned => !planned.IsWorkload));

        // Only now is there a place for the record. Without it, the next update would not know of the loss if this one fails.
        if (_update.IsLost)
            await _update.RecordBeginningAsync();
        return [];
    }

    private async Task<bool> WarnOfMissingAsync()
    {
        // The preflight has warned of a lost deployment.
        if (!_update.IsLost && await FindMissingAsync() is { } missing)
            await missing.WarnAsync(_objects);
        return true;
    }

    /// <summary>Returns null if the cluster cannot be read. Even a deployment that no update has finished may have objects in the state.</summary>
    private async Task<MissingObjects?> FindMissingAsync() =>
        await _access is { } access ? new(_update.Name, access, await _reviewed, _update.IsLost) : null;

    /// <summary>Returns null if the objects were not compared with the live ones.</summary>
    private async Task<ObjectGuards?> CheckAsync()
    {
        await OutputGuard.WaitAsync(_started.Task);
        if (_platform.Engine.IsRefreshOrDestroy)
            return null;

        // The secrets' errors are known only once the manifests have resolved.
        var manifests = await Task.WhenAll(_objects.Where(planned => planned.HasFixedName)
            .Select(async planned => (planned, await planned.ReadManifestAsync())));
        var tooLarge = manifests.SelectMany(each => ObjectSize.Errors(each.planned.Kind, each.Item2));
        Enforce(new() { Errors = [.. (await _secrets)?.Errors ?? [], .. tooLarge] });
        var guards = await _access is { } access ? new ObjectGuards(_platform, _update, access, manifests) : null;
        if (guards is not null)
            Enforce(await guards.CheckAsync());
        WarnIfProviderMustAdopt();
        return guards;
    }

    private async Task<IReadOnlyList<ReviewedObject>> BeginOncePassedAsync(ObjectGuards? guards)
    {
        await _passed.AllGuardsPassed;
        if (_platform.Engine.IsUpdate)
            await BeginAsync(guards);
        return guards?.Reviewed ?? [];
    }

    private async Task BeginAsync(ObjectGuards? guards)
    {
        if (_update.BeginsAfterReview)
            await _update.BeginAsync();
        if (guards is null)
            return;
        await guards.HandOverAsync();
        if (_update.Adoption == Adoption.None)
            return;

        // The earlier deployer's Jobs have other names, so nothing else would ever delete them.
        var hasOwnJobs = _update.Previous?.Remembered is not null || _passed.Request.Memory?.Begun.Contains(_update.Name) != false;
        if (!hasOwnJobs)
            await new ClusterObjects((await _access)!).DeleteJobsAsync();
    }

    /// <summary>Returns null if the cluster cannot be read.</summary>
    private async Task<KubernetesAccess?> FindAccessAsync()
    {
        if (_update is { OfPlatform: { } known })
            return known.IsReadable ? (KubernetesAccess)_update.Access! : null;
        if (!_platform.Engine.IsUpdate || _platform.ClusterAfterUpdate is not { } resolve)
            return null;

        // The guards did not know the cluster, as with an AKS cluster that is not in the stack's outputs yet.
        var access = new KubernetesAccess(await resolve(), _platform.Namespace, _update.Name);
        try
        {
            Enforce(await new AdoptionGuard(_passed.Request, _update).CheckAsync(access));
            Enforce(await ((KubernetesNeeds)_update.Rules).Applications.CheckAsync(access, _passed.Request, _update, isRendered: false));
            return access;
        }
        catch (CommandException) when (_update.Adoption == Adoption.None)
        {
            return null; // the provider reports a cluster that it cannot reach, and refuses objects that exist
        }
    }

    private async Task<SecretReuse?> ReadSecretsAsync()
    {
        var stored = await _record.ReadSecretsAsync();
        var access = await _access;
        var hasFinishedOnce = _update.Previous?.Remembered is not null || await _record.ReadDrillsAsync() is not null;
        var mayExist = _update.Previous is not null || _update.Adoption != Adoption.None;
        if (stored is null && _update.Adoption != Adoption.Takeover && (hasFinishedOnce || !mayExist))
            return null;

        DeployedSecrets? live = null;
        try
        {
            live = access is null ? null : await new LiveObjects(access).ReadSecretsAsync(CancellationToken.None);
        }
        catch (CommandException) when (stored is not null || !_platform.Engine.IsUpdate)
        {
            // The stored copy has the same passwords, and a preview may lack the right to read Secrets.
        }

        var deployed = stored is null ? live : live?.Or(stored) ?? stored;
        return _record.Secrets = deployed is null ? null : new(deployed, SecretReuseMode.ReplaceAllNext);
    }

    // A stack file configures its own provider. A program's provider takes both settings from the environment.
    private void WarnIfProviderMustAdopt()
    {
        const string Upsert = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS";
        var isOwnProvider = _platform.ClusterAfterUpdate is not null;
        if (_update.Adoption == Adoption.None || isOwnProvider || Environment.GetEnvironmentVariable(Upsert) is not null)
            return;
        var message = "Pulumi's state may lack objects of this deployment. If the update fails because one already exists, run it once "
            + $"with the variables {Upsert}=true and PULUMI_K8S_ENABLE_PATCH_FORCE=true [not-in-state]";
        Enforce(new() { Advice = [new SettingAdvice("", message, IsWarning: true)] });
    }

    private void Enforce(PreflightResult result)
    {
        var ofDeployment = result.Under(_update.Name);
        UpdateCoordinator.Enforce(_passed.Request.SettingsPath is { } path ? ofDeployment.Under(path) : ofDeployment, _passed.Source);
    }
}
