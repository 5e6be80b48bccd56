using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Refuses a new name under which a deployment would start empty. Directories, volumes and services are named after the deployment and its stack.</summary>
internal static class RenameRules
{
    public const string StackRenamed = "stack-renamed";

    private const string DeploymentRenamed = "deployment-renamed";
    private const string MoveData = "To use a new name, deploy it beside the old one and move the data (docs/how-to/pulumi.md#rename-move-or-copy)";

    /// <summary>Checks a deployment that the engine knows to be the same as before.</summary>
    public static IEnumerable<SettingError> Validate(DeploymentOrigin origin, PlannedDeployment next, RecordOwner owner)
    {
        if (origin.Platform != next.Platform || next.DataName is null || origin.DataName == next.DataName)
            yield break;
        var remedy = next.Plan.Nodes.IsEmpty ? $"To keep the service under the new name, set `platform.name` to {origin.DataName}" : MoveData;
        if (origin.Name != next.Name)
        {
            yield return Error(
                DeploymentRenamed,
                $"was renamed from `{origin.Name}`, but its data is stored under that name, so it would start empty. Restore the name `{origin.Name}` and remove the alias. {remedy}");
        }
        else if (origin.Stack is { } stack && stack != owner.Stack)
        {
            var undo = owner.Engine == RecordOwner.Pulumi
                ? $"Run `pulumi stack rename {stack} --stack {owner.Stack}`"
                : $"Rename Pulumi.{owner.Stack}.yaml and the files {StateFolder.Name}/{owner.Stack}.* back to `{stack}`";
            yield return Error(
                StackRenamed,
                $"the stack was renamed from `{stack}` to `{owner.Stack}`, but the data is stored under the old name, so the deployment would start empty. {undo}. {remedy}");
        }
    }

    /// <summary>Finds a deployment of a stack file that takes the place of another: the other is removed, or the two exchange their names.</summary>
    /// <param name="changes">Each deployment before and after the update. Null where it does not exist.</param>
    public static IEnumerable<SettingError> Validate(IReadOnlyCollection<(DeploymentSpec? Before, DeploymentSpec? After)> changes)
    {
        foreach (var (before, after) in changes.Where(change => change.After is not null && !AreAlike(change.Before, change.After)))
        {
            var other = changes.FirstOrDefault(change => AreAlike(change.Before, after) && (before is null ? change.After is null : AreAlike(before, change.After)));
            if (other.Before?.Name is not { } old)
                continue;
            yield return (before is null ? TakesPlaceOf(old) : SwapsWith(old)).Under(after!.Name);
        }
    }

    /// <summary>Returns the error for a new deployment that is like one that the same update removes.</summary>
    public static SettingError TakesPlaceOf(string removed) => Error(
        DeploymentRenamed,
        $"takes the place of `{removed}`, which looks like a rename. The data is stored under the name `{removed}`, so this deployment would start empty. "
        + $"Restore that name. {MoveData}. If the two are unrelated, remove or destroy `{removed}` first, in a step of its own");

    /// <summary>Refuses to take over the nodes of another project or another component, which would replace their passwords.</summary>
    /// <param name="previous">What the preflight found for a deployment that is not in the Pulumi stack's state.</param>
    /// <param name="parents">See <see cref="DeploymentRecord.Parents"/>.</param>
    public static SettingError? RefuseTakeover(PreviousDeployment? previous, RecordOwner owner, string? parents) => previous switch
    {
        // The Kubernetes provider itself refuses to create another project's objects.
        { Remembered: null, Access.Stack: not null, Record.Owner.Project: var project } when project != owner.Project => Error(
            "owned-by-other-project",
            $"these nodes belong to project `{project}`, and project `{owner.Project}` would replace their passwords. If you renamed the project, its state still has the old name: "
            + "move the state as docs/how-to/pulumi.md#rename-move-or-copy describes. Otherwise use another stack or deployment name"),
        { IsReadOnly: false, Record.Parents: { } before } when parents is not null && before != parents => Error(
            "parent-changed",
            $"was deployed {Under(before)}, and is now {Under(parents)}. Pulumi would create it again with new passwords, and then delete the previous one. "
            + "Restore the parent and run `pulumi up`. Then move the component with an alias (docs/how-to/pulumi.md#rename-move-or-copy). If this is a second deployment, give it another name"),
        _ => null,
    };

    /// <summary>Describes a component's place in the program.</summary>
    public static string Under(string? parent) => string.IsNullOrEmpty(parent) ? "without a parent" : $"under `{parent}`";

    private static SettingError SwapsWith(string other) => Error(
        DeploymentRenamed,
        $"exchanges its topology or ports with `{other}`, which looks like a swap of their names. The data stays with each name, so clients would find the other's keys. "
        + "Restore the names. If you mean to change both deployments, change one in each update");

    private static bool AreAlike(DeploymentSpec? left, DeploymentSpec? right) => left is not null && right is not null && LayoutOf(left) == LayoutOf(right);

    private static (string, string, int, int, string) LayoutOf(DeploymentSpec spec) =>
        (spec.Platform, spec.Topology, spec.Shape.Primaries, spec.Shape.ReplicasPerPrimary, string.Join(' ', spec.Nodes.Select(node => node.Port).Order()));

    private static SettingError Error(string code, string message) => new("", Found: null, message) { Code = code };
}
