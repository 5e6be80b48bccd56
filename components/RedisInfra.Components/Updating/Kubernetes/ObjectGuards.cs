using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The guards that compare a deployment's manifests with the live objects of the same names.</summary>
internal sealed class ObjectGuards(
    KubernetesPlatform platform, DeploymentUpdate update, KubernetesAccess access, (PlannedObject Planned, JsonObject Manifest)[] manifests)
{
    private const string Procedure = "See docs/how-to/kubernetes-changes.md#another-tool-owns-a-field";
    private const int ShownConflicts = 10;

    private readonly LiveObjects _live = new(access);

    private bool IsTakeover => update.Adoption == Adoption.Takeover;

    private bool MayTakeFieldsBack => update.Consent == Confirmation.TakeBackFields;

    /// <summary>Empty until <see cref="CheckAsync"/> has read the cluster.</summary>
    public IReadOnlyList<ReviewedObject> Reviewed { get; private set; } = [];

    /// <summary>
    /// Finds the fields that other tools own, and the objects that an adopting provider must not get. Notes in the update
    /// whether it creates any.
    /// </summary>
    public async Task<PreflightResult> CheckAsync()
    {
        try
        {
            var live = await Task.WhenAll(manifests.Select(each => _live.FindAsync(each.Manifest, CancellationToken.None)));
            update.MayCreateResources = live.Contains(null);
            Reviewed = [.. manifests.Zip(live, (each, found) => new ReviewedObject(each.Planned, each.Manifest, found))];
            Reviewed = await Task.WhenAll(Reviewed.Select(ReviewAsync));
            var conflicts = Reviewed.Where(each => !each.TakesFieldsBack)
                .SelectMany(each => each.Conflicts, (each, conflict) => new OwnedField(each.Planned, conflict))
                .ToLookup(found => found.Conflict.IsTakenBack);
            return new()
            {
                Errors = [.. Reviewed.Select(each => each.Error).OfType<SettingError>()],
                Unconfirmed = conflicts[false].Any() ? [ConfirmationOf([.. conflicts[false]])] : [],
                Advice = [.. conflicts[true].Select(found => AdviceOnEdit(found.Conflict))],
            };
        }
        catch (CommandException e) when (update.Adoption == Adoption.None || !platform.Engine.IsUpdate)
        {
            return new() { Advice = [new("", $"the guards cannot look for fields that other tools own: {e.Message} [guards-not-run]", IsWarning: true)] };
        }
    }

    /// <summary>
    /// Passes the fields of the objects' earlier deployers, such as a restore tool, on to the provider, and also the fields
    /// that are taken back. Does nothing unless the update adopts objects or takes fields back.
    /// </summary>
    public Task HandOverAsync()
    {
        if (update.Adoption == Adoption.None && !MayTakeFieldsBack)
            return Task.CompletedTask;
        return Task.WhenAll(Reviewed.Select(async each =>
        {
            if (await _live.FindAsync(each.Manifest, CancellationToken.None) is not { } live || !IsOurs(live))
                return;
            string[] conflicts = each.TakesFieldsBack ? [.. each.Conflicts.Select(conflict => conflict.Field)] : [];
            await _live.SetManagersAsync(live, new FieldManagers(live).HandOver(IsTakeover || MayTakeFieldsBack, conflicts));
        }));
    }

    private static SettingAdvice AdviceOnEdit(FieldConflict edit) => new(
        "",
        $"{edit.Text}, by {edit.Manager}. An update of this object restores the field. If its preview fails with a conflict, "
        + $"confirm `{Confirmation.TakeBackFields}` [field-conflict]",
        IsWarning: true);

    private async Task<ReviewedObject> ReviewAsync(ReviewedObject found)
    {
        if (found.Live is not { } live)
            return found;
        if (!IsOurs(live))
            return found with { Error = update.Adoption == Adoption.None ? null : NotOurs(found.Manifest) };

        var conflicts = await FieldConflict.FindAsync(_live, found.Manifest, live, IsTakeover);
        var takesFieldsBack = MayTakeFieldsBack && conflicts.Count > 0;

        // A preview hands nothing over, so the provider's dry run would meet the conflicts.
        var failsDryRun = Pulumi.Deployment.Instance.IsDryRun
            && (takesFieldsBack || await FirstChangePreview.FailsAsync(_live, found.Manifest, live, isHandedOver: MayTakeFieldsBack));
        return found with { Conflicts = conflicts, TakesFieldsBack = takesFieldsBack, FailsDryRun = failsDryRun };
    }

    private bool IsOurs(JsonObject live) =>
        LiveObjects.LabelOf(live, "managed-by") == KubernetesLabels.ManagedByValue && LiveObjects.LabelOf(live, "instance") == update.Name;

    private SettingError NotOurs(JsonObject manifest) => new(
        "",
        Found: null,
        $"{LiveObjects.Describe(manifest)} exists in namespace {access.Namespace}, and lacks this deployment's labels. "
        + "Delete it, or choose another name")
    { Code = "object-exists" };

    private Confirmation ConfirmationOf(List<OwnedField> fields)
    {
        List<string> lines = ["other tools own fields to which the settings give another value [field-conflict]"];
        foreach (var (planned, conflict) in fields.Take(ShownConflicts))
        {
            lines.Add($"  {conflict.Text}, by {conflict.Manager}");
            if (FieldRemoval.PatchFor(platform, planned, conflict.Path) is { } patch)
                lines.Add($"    to leave it to {conflict.Manager}, add to `platform.patches`: {patch}");
        }

        if (fields.Count > ShownConflicts)
            lines.Add($"  {ShortList.Rest(fields.Count - ShownConflicts)}");
        lines.Add($"Change the settings to those values, or confirm that updates take the fields back. That restarts the pods of a changed template. {Procedure}");
        return new(update.Name, Confirmation.TakeBackFields, string.Join('\n', lines));
    }

    private sealed record OwnedField(PlannedObject Planned, FieldConflict Conflict);
}
