using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>The guards that compare a deployment's manifests with the live objects of the same names.</summary>
internal sealed class ObjectGuards(
    KubernetesPlatform platform, DeploymentUpdate update, KubernetesAccess access, (PlannedObject Planned, JsonObject Manifest)[] manifests)
{
    private const string Procedure = "See docs/how-to/kubernetes-mishaps.md#another-tool-owns-a-field";
    private const int ShownConflicts = 10;

    private readonly LiveObjects _live = new(access);

    private bool IsTakeover => update.Adoption == Adoption.Takeover;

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
            var results = await Task.WhenAll(manifests.Zip(live, (each, found) => CheckAsync(each.Planned, each.Manifest, found)));
            var conflicts = results.SelectMany(result => result.Conflicts).ToLookup(found => found.Conflict.IsTakenBack);
            return new()
            {
                Errors = [.. results.Select(result => result.Error).OfType<SettingError>()],
                Unconfirmed = conflicts[false].Any() ? [ConfirmationOf([.. conflicts[false]])] : [],
                Advice = [.. conflicts[true].Select(found => AdviceOnEdit(found.Conflict))],
            };
        }
        catch (CommandException e) when (update.Adoption == Adoption.None || !EngineCommand.IsUpdate)
        {
            return new() { Advice = [new("", $"the guards cannot look for fields that other tools own: {e.Message} [guards-not-run]", IsWarning: true)] };
        }
    }

    /// <summary>Passes the fields of the objects' earlier deployers on to the provider.</summary>
    public Task HandOverAsync() => Task.WhenAll(manifests.Select(async each =>
    {
        if (await _live.FindAsync(each.Manifest, CancellationToken.None) is { } live)
            await _live.SetManagersAsync(live, new FieldManagers(live).HandOver(IsTakeover));
    }));

    private static SettingAdvice AdviceOnEdit(FieldConflict edit) => new(
        "",
        $"{edit.Text}, by {edit.Manager}. An update of this object restores the field. If its preview fails with a conflict, "
        + $"confirm `{Confirmation.TakeBackFields}` [field-conflict]",
        IsWarning: true);

    private async Task<(SettingError? Error, IEnumerable<OwnedField> Conflicts)> CheckAsync(
        PlannedObject planned, JsonObject manifest, JsonObject? live)
    {
        if (live is null)
            return (null, []);
        var isOurs = LiveObjects.LabelOf(live, "managed-by") == KubernetesLabels.ManagedByValue && LiveObjects.LabelOf(live, "instance") == update.Name;
        if (!isOurs)
            return (update.Adoption == Adoption.None ? null : NotOurs(manifest), []);
        if (update.Consent == Confirmation.TakeBackFields)
            return (null, []);
        var conflicts = await FieldConflict.FindAsync(_live, manifest, live, IsTakeover);
        return (null, conflicts.Select(conflict => new OwnedField(planned, conflict)));
    }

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
            lines.Add(FormattableString.Invariant($"  and {fields.Count - ShownConflicts} more"));
        lines.Add($"Change the settings to those values, or confirm that updates take the fields back. That restarts the pods of a changed template. {Procedure}");
        return new(update.Name, Confirmation.TakeBackFields, string.Join('\n', lines));
    }

    private sealed record OwnedField(PlannedObject Planned, FieldConflict Conflict);
}
