using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations;

/// <summary>
/// Applies the <see cref="KubernetesGuards"/> to an update under Pulumi. They read the live StatefulSets and claims, so they also protect a deployment that has no record.
/// </summary>
internal sealed class KubernetesPreflight(PreflightRequest request, DeploymentUpdate update, KubernetesNeeds needs)
{
    private const string NotRun = "guards-not-run";
    private const string CannotRead = "the guards on StatefulSets, volumes and shards cannot read the cluster";

    private DeploymentSpec Next => update.Next;

    private bool IsDeployed => update.Previous?.Applied.Platform == Next.Platform;

    /// <summary>Returns the errors and the advice, and stores the required cluster changes in the update.</summary>
    /// <param name="access">Null if the cluster is not known yet.</param>
    /// <param name="counted">The key counts that the preflight has just taken, if any.</param>
    public async Task<PreflightResult> RunAsync(KubernetesAccess? access, KeyCensus? counted)
    {
        var adoption = new AdoptionGuard(request, update);
        if (access is null)
        {
            adoption.Presume();
            if (request.InspectsHosts && IsDeployed)
                return WithWarning("it is not known before the update");
            return new() { Errors = [.. ErrorsFromPrevious()] };
        }

        var reading = new ClusterFactsReader(access).ReadAsync(Next, needs);
        var listing = new FormJobs(access).ListRunningAsync();
        var checkingOwner = adoption.CheckAsync(access);
        var findingAdmitted = AdmittedObjects.FindCurrentAsync(access, update.Previous?.Record);
        try
        {
            await Task.WhenAll(reading, listing, checkingOwner, findingAdmitted);
            update.AdmittedBefore = await findingAdmitted;
        }
        catch (CommandException e)
        {
            update.Adoption = Adoption.None;

            // Pulumi's state may still have the claim templates from before a volume expansion.
            update.OfPlatform = new KubernetesUpdate(access, [], [], [])
            {
                IsReadable = false,
                DrainingShards = needs.DrainingShards,
                ExistingGroups = [.. StatefulSetFacts.Of(Next).Select(set => set.Name)],
            };

            // A preview changes nothing, and a pipeline may run it where the cluster is out of reach.
            var isConfirmed = request.Confirmed.GetValueOrDefault(Next.Name) == Confirmation.Unguarded;
            return request.IsPreview || !IsDeployed || isConfirmed ? WithWarning(e.Message) : new() { Errors = [Unreadable(e.Message)] };
        }

        var ofOwner = await checkingOwner;
        if (!ofOwner.Errors.IsEmpty)
            return ofOwner;
        var facts = await reading;
        var jobs = await listing;
        var guards = new KubernetesGuards(facts, Next, needs);
        var growsVolumes = !guards.Storage.Claims.IsEmpty || !guards.Storage.Templates.IsEmpty;
        if (growsVolumes && update.Previous is { IsReadOnly: true, Remembered: null, Record.Owner: var owner })
            return new() { Errors = [OwnedByOther(owner)] };
        var isDrained = await guards.Shards.IsDrainedAsync(counted, request, access);
        var draining = Math.Max(needs.DrainingShards, guards.Shards.CountDraining(isDrained, isDeployedByPulumi: true));
        update.OfPlatform = new KubernetesUpdate(access, facts.Interrupted, guards.Storage.Claims, guards.Storage.Templates)
        {
            DrainingShards = draining,
            ExistingGroups = [.. facts.StatefulSets.Select(set => set.Name)],
            JobsToStop = Next.Shape.Slots == 0 || update.Previous is { IsReadOnly: true } ? [] : jobs,
        };
        var errors = guards.Errors(update.StartsEmpty).ToList();
        if (facts.Claims is null && !guards.Storage.Templates.IsEmpty)
            errors.Add(ClaimsUnreadable(access));
        return new()
        {
            Errors = [.. errors],
            Unconfirmed = ofOwner.Unconfirmed,
            Losses = [.. guards.Storage.Losses()],
            Advice =
            [
                .. ofOwner.Advice,
                .. guards.Advice(),
                .. guards.Shards.Advice(draining, isDrained),
                .. facts.Interrupted.Select(Interrupted),
                .. AdviceOnReplacement(),
                .. AdviceOnLoss(access),
            ],
        };
    }

    private PreflightResult WithWarning(string failure) =>
        new() { Errors = [.. ErrorsFromPrevious()], Advice = [new("", $"{CannotRead}: {failure} [{NotRun}]", IsWarning: true)] };

    private IEnumerable<SettingError> ErrorsFromPrevious() =>
        IsDeployed && !update.StartsEmpty ? LayoutRules.Validate(StatefulSetFacts.Of(update.Previous!.Applied), Next) : [];

    private IEnumerable<SettingAdvice> AdviceOnReplacement() => update.StartsEmpty && needs.IsProtected && IsDeployed
        ? [new("platform.protect", "Pulumi deletes the previous StatefulSets only if an earlier update turned this setting off [previous-protected]", IsWarning: true)]
        : [];

    // A program cannot tell whether the state was refreshed. Without a refresh, the provider may fail on a missing object and name no remedy.
    private IEnumerable<SettingAdvice> AdviceOnLoss(KubernetesAccess access)
    {
        var message = $"the deployment and its volumes are gone from namespace {access.Namespace}. Only `pulumi up --refresh --stack {request.Owner.Stack}` "
            + "creates it again, and it starts empty. See docs/how-to/backups.md#recover-lost-data [deployment-lost]";
        return update.IsLost ? [new("", message, IsWarning: true)] : [];
    }

    private static SettingError Unreadable(string failure) => new(
        "",
        Found: null,
        $"nothing was changed, because {CannotRead}: {failure}. If this update restores the access and changes nothing else, confirm it with `{Confirmation.Unguarded}` in `redisinfra:confirm`")
    { Code = NotRun };

    private static SettingError OwnedByOther(RecordOwner owner) => new(
        "platform.storage",
        Found: null,
        $"the volumes would grow, but they belong to stack {owner.Stack} of project {owner.Project}. Choose another name or namespace. If you renamed the stack, update it once with the previous sizes")
    { Code = "owned-by-other-stack" };

    private static SettingError ClaimsUnreadable(KubernetesAccess access) =>
        new(
            "platform.storage",
            Found: null,
            $"expanding the volumes needs the rights to list and patch persistentvolumeclaims in namespace {access.Namespace}")
        { Code = ClusterErrors.Forbidden };

    private static SettingAdvice Interrupted(string statefulSet) => new(
        "platform.storage",
        $"an update was interrupted while it recreated StatefulSet {statefulSet}. Its pods kept running, and this update finishes the work. "
        + "If the preview fails because the StatefulSet is missing, run `pulumi up --skip-preview` [volume-growth-interrupted]",
        IsWarning: true);
}
