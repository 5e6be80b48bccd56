using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>
/// Decides whether Pulumi may adopt a deployment's objects that its state lacks. It does so to finish its own interrupted
/// update, or with the user's consent. At any other time, adopting is dangerous: Pulumi takes a replaced resource for a new
/// one, adopts the object, and then deletes it as the old one.
/// </summary>
internal sealed class AdoptionGuard(PreflightRequest request, DeploymentUpdate update)
{
    private const string Procedure = "See docs/how-to/kubernetes-changes.md#take-a-deployment-over";

    private bool IsConfirmed => request.Confirmed.GetValueOrDefault(update.Name) == Confirmation.TakeOver;

    private bool IsRemembered => update.Previous?.Remembered is not null;

    private bool WasBegun => request.Memory?.Begun.Contains(update.Name) == true;

    /// <summary>Decides for a cluster that is not known yet. <see cref="CheckAsync"/> must follow before the first object is written.</summary>
    public void Presume() => update.Adoption = this switch
    {
        { IsConfirmed: true } => Adoption.Takeover,
        { WasBegun: true, IsRemembered: false } => Adoption.Unfinished,
        _ => Adoption.None,
    };

    /// <summary>Reads whose the deployment is, and stores the decision in the update.</summary>
    /// <exception cref="CommandException">The cluster cannot be read.</exception>
    public async Task<PreflightResult> CheckAsync(KubernetesAccess access)
    {
        var owner = await DeploymentOwner.FindAsync(access, CancellationToken.None);
        var record = update.Previous?.Record ?? (owner is null ? null : await access.ReadRecordAsync());
        return Check(owner, record, access.Namespace);
    }

    /// <param name="owner">Null if the namespace has no such deployment.</param>
    public PreflightResult Check(DeploymentOwner? owner, DeploymentRecord? record, string ns)
    {
        // Unless it adopts objects, the provider itself refuses to create one that exists.
        var providerRefuses = update.Adoption == Adoption.None && !IsConfirmed;
        var mayBeInState = IsRemembered || WasBegun || request.Memory is null;
        var isOfOtherStack = owner?.Stack is not null && (owner.Project, owner.Stack) != (request.Owner.Project, request.Owner.Stack);
        if (isOfOtherStack)
            return mayBeInState && providerRefuses ? new() : new() { Errors = [OfOtherStack(owner!, ns)] };

        if (IsConfirmed)
        {
            update.Adoption = owner is null ? Adoption.Unfinished : Adoption.Takeover;
            return new();
        }

        if (IsRemembered || (WasBegun && owner is null or { IsMarked: true }))
        {
            // A release that marks the objects also records its end. So if that is missing, it was killed in a new namespace.
            var isUnfinished = record?.IsCreating ?? (!IsRemembered || owner is { IsMarked: true });
            update.Adoption = isUnfinished ? Adoption.Unfinished : Adoption.None;
            return new();
        }

        if (owner is null)
            return new();

        // Under earlier releases, a program without stack outputs left no trace of its deployments in the state.
        var wouldRemember = request.Memory is { HasEveryDeployment: true } || record?.Parents is not null;
        mayBeInState |= owner is { IsPulumi: true, IsMarked: false } && !wouldRemember;
        return mayBeInState && providerRefuses ? new() { Advice = [MayBeLost(ns)] } : new() { Unconfirmed = [NotInState(ns)] };
    }

    private static SettingError OfOtherStack(DeploymentOwner owner, string ns) => new(
        "",
        Found: null,
        $"namespace {ns} has a deployment of this name that belongs to stack {owner.Stack} of project {owner.Project}. "
        + "Choose another name or namespace, or select that stack")
    { Code = DeploymentOwner.OtherStack };

    private static SettingAdvice MayBeLost(string ns) => new(
        "",
        $"namespace {ns} has this deployment, but Pulumi's state may not. If the update fails because an object already exists, "
        + $"confirm `{Confirmation.TakeOver}`. {Procedure} [not-in-state]",
        IsWarning: true);

    private Confirmation NotInState(string ns) => new(
        update.Name,
        Confirmation.TakeOver,
        $"namespace {ns} has this deployment, but Pulumi's state does not. If the state is lost, or if you applied rendered manifests, "
        + $"this stack can take it over with its data and passwords. Otherwise check that you use the right backend. {Procedure}");
}
