using Pulumi;

namespace RedisInfra.Components.Kubernetes;

/// <summary>A generated object, as patches select it.</summary>
/// <param name="Role">Null for an object that all roles share.</param>
internal sealed record PatchTarget(PatchKind Kind, PatchRole? Role)
{
    /// <summary>The keys that lead from the object's <c>spec</c> to its pod template. Null if it has none.</summary>
    public string[]? TemplatePath => Kind switch
    {
        PatchKind.StatefulSet or PatchKind.Deployment or PatchKind.DaemonSet or PatchKind.Job => ["template"],
        PatchKind.CronJob => ["jobTemplate", "spec", "template"],
        _ => null,
    };

    /// <summary>Returns null for a resource that no patch can select.</summary>
    public static PatchTarget? Of(string deployment, Resource resource)
    {
        if (resource.GetResourceType().Split(':') is not ["kubernetes", _, var type] || !Enum.TryParse<PatchKind>(type, out var kind))
            return null;

        // The role comes from the resource's name, which never changes, because a preview may not know its labels.
        PatchRole? role = resource.GetResourceName()[deployment.Length..].Split('-') switch
        {
            [_] or [_, KubernetesServices.Exporter, ..] => null,
            [_, "sentinel" or "sentinels", ..] => PatchRole.Sentinel,
            [_, PrimaryProxy.Component or ExternalGateway.Component, ..] => PatchRole.Proxy,
            [_, "form" or "verification", ..] => PatchRole.Jobs,
            [_, KubernetesBackup.Purpose, ..] => PatchRole.Backup,
            _ => PatchRole.Data,
        };
        return new(kind, role);
    }

    /// <summary>Returns whether a patch's role selects the objects of a role.</summary>
    public static bool Includes(PatchRole? selector, PatchRole? role) =>
        selector is null || selector == role || (selector == PatchRole.Jobs && role == PatchRole.Backup);

    public bool IsSelectedBy(KubernetesPatch patch) =>
        Includes(patch.Role, Role) && (patch.Kind == PatchKind.Pod ? TemplatePath is not null : patch.Kind == Kind);
}
