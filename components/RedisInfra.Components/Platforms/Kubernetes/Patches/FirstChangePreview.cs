using Pulumi;
using Pulumi.Utilities;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Keeps the preview of an object's first change from failing where the update succeeds.</summary>
/// <remarks>
/// The provider takes over the fields of its own create only in a real update. Until then its dry run keeps removed fields, and the API server may refuse
/// the mixture, such as two ports with one name. The provider skips the dry run of an object that has an unknown value.
/// </remarks>
internal sealed class FirstChangePreview(KubernetesAccess access)
{
    /// <summary>Returns null unless this is the preview of an existing deployment, and the kind has fields that exclude each other.</summary>
    public static FirstChangePreview? Of(RedisArgs deployment, PatchKind kind) =>
        Deployment.Instance.IsDryRun
        && kind is PatchKind.StatefulSet or PatchKind.Deployment or PatchKind.DaemonSet or PatchKind.CronJob or PatchKind.Service
        && deployment.Checked?.Update is { Access: KubernetesAccess found, OfPlatform: { IsReadable: true, ExistingGroups.IsEmpty: false } }
            ? new(found)
            : null;

    /// <summary>Makes one label unknown if the provider's dry run would fail.</summary>
    public void ApplyTo(Dictionary<string, object?> members)
    {
        var fails = Output.Create(FailsAsync(InputReader.MembersOf(members)));
        members["metadata"] = StrategicMerge.Replace(
            members["metadata"], ["labels", KubernetesLabels.PartOf], label => fails.Apply(skips => skips ? OutputUtilities.CreateUnknown<object?>("") : InputReader.Resolve(label)));
    }

    // An unknown value is left out of the manifest. The provider skips its dry run then, whatever the answer is.
    private async Task<bool> FailsAsync(Dictionary<string, object?> members)
    {
        var objects = new LiveObjects(access);
        var manifest = (await InputReader.ToJsonAsync(members))!.AsObject();
        var isAsCreated = false;
        try
        {
            var live = await objects.FindAsync(manifest, CancellationToken.None);
            isAsCreated = live is not null && new FieldManagers(live).IsAsPulumiCreatedIt;
            if (isAsCreated)
                await objects.DryRunAsync(manifest, CancellationToken.None);
            return false;
        }
        catch (CommandException e)
        {
            // The provider's own dry run reports any other failure.
            return isAsCreated && e.Code == ClusterErrors.Refused;
        }
    }
}
