using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Writes the patch that leaves a field to another tool. A server-side apply does not touch a field that its manifest lacks.</summary>
internal static class FieldRemoval
{
    /// <summary>Returns an entry for <c>platform.patches</c> as YAML, or null if the deployment needs the field.</summary>
    public static string? PatchFor(KubernetesPlatform platform, PlannedObject planned, FieldPath? field)
    {
        if (field is null || PatchTarget.Of(planned.Deployment, planned.Resource) is not { } target)
            return null;
        string[] template = ["spec", .. target.TemplatePath ?? []];
        var isInPod = target.TemplatePath is not null && field.Text.StartsWith($"{string.Join('.', template)}.", StringComparison.Ordinal);
        var patch = new KubernetesPatch
        {
            Role = target.Kind == PatchKind.NetworkPolicy ? null : target.Role,
            Kind = isInPod ? PatchKind.Pod : target.Kind,
            Patch = field.Removal(isInPod ? template.Length : 0)!.ToJsonString(),
        };
        if (PatchRules.Errors(platform with { Patches = [.. platform.Patches, patch] }).Any())
            return null;
        var role = patch.Role is { } selected ? $"role: {WireName.Of(selected)}, " : "";
        return $"{{ {role}kind: {patch.Kind}, patch: '{patch.Patch}' }}";
    }
}
