using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Validates <c>platform.patches</c>: what each patch selects, and what it changes outside a pod's <c>spec</c>.</summary>
internal static class PatchRules
{
    private const string Needed = "the deployment depends on it";

    private static readonly string[] s_reservedPrefixes =
        [KubernetesLabels.StandardPrefix, "redisinfra.io/", "pulumi.com/", "statefulset.kubernetes.io/"];

    public static IEnumerable<SettingError> Errors(KubernetesPlatform platform)
    {
        var pods = new PodPatchRules(platform);
        return platform.Patches.SelectMany((patch, i) => Errors(patch, PathOf(i), pods));
    }

    /// <summary>Warns of risky patches, and notes those that select nothing. These are not errors, because deployments of several topologies may share them as defaults.</summary>
    public static IEnumerable<SettingAdvice> Advise(KubernetesPlatform platform, ExpectedShape shape, RedisSettings settings)
    {
        var gateway = platform.Service.Domain is null ? (ServiceAccess?)null : platform.Service.Type;
        var hasDeployment = platform.HasProxies(shape) || settings.Backup.Continuous || gateway == ServiceAccess.LoadBalancer;
        var mayHaveNodeProxies = platform.HasProxies(shape) && platform.PrimaryService.EveryNode is not false;
        foreach (var (index, patch) in platform.Patches.Index())
        {
            var lacking = patch switch
            {
                { Role: PatchRole.Sentinel } when shape.Sentinels == 0 => "sentinels",
                { Role: PatchRole.Proxy } when !platform.HasProxies(shape) && gateway is null => "proxies",
                { Kind: PatchKind.Deployment } when !hasDeployment => "proxies",
                { Kind: PatchKind.DaemonSet } when gateway != ServiceAccess.NodePort && !mayHaveNodeProxies => "DaemonSet",
                { Role: PatchRole.Backup } or { Kind: PatchKind.CronJob } when settings.Backup.Schedule is null => "scheduled backups",
                { Kind: PatchKind.NetworkPolicy } when !platform.NetworkPolicy.Enabled => "NetworkPolicy",
                _ => null,
            };
            if (lacking is not null)
                yield return new(PathOf(index), $"has no effect, because the deployment has no {lacking} [patch-unused]", IsWarning: false);
        }

        if (Errors(platform).Any())
            yield break;
        foreach (var risk in PatchRisks.Of(platform, shape))
            yield return risk;
    }

    /// <summary>Returns a StatefulSet's <c>revisionHistoryLimit</c> after the patches. Kubernetes uses 10 if a patch removes it.</summary>
    public static int HistoryLimitOf(KubernetesPlatform platform, NodeKind kind) => platform.Patches
        .Where(patch => patch.Kind == PatchKind.StatefulSet && PatchTarget.Includes(patch.Role, kind == NodeKind.Data ? PatchRole.Data : PatchRole.Sentinel))
        .Select(patch => PatchField.Parse("", patch.Patch).Changing("spec.revisionHistoryLimit")).OfType<PatchField>()
        .Select(limit => limit.Removes ? 10 : limit.Value.GetInt32())
        .LastOrDefault(StatefulSetFacts.DefaultHistoryLimit);

    public static string PathOf(int index) => $"platform.patches[{index}]";

    /// <summary>Returns the roles that have objects of a kind, and the fields of its <c>spec</c> that a patch may change.</summary>
    private static (PatchRole[] Roles, string[] Fields) Allowed(PatchKind kind) => kind switch
    {
        PatchKind.StatefulSet => ([PatchRole.Data, PatchRole.Sentinel], ["minReadySeconds", "revisionHistoryLimit"]),
        PatchKind.Deployment or PatchKind.DaemonSet => ([PatchRole.Proxy], ["minReadySeconds", "revisionHistoryLimit"]),
        PatchKind.Job => ([PatchRole.Jobs], ["activeDeadlineSeconds", "backoffLimit"]),
        PatchKind.CronJob => (
            [PatchRole.Jobs, PatchRole.Backup],
            ["suspend", "timeZone", "startingDeadlineSeconds", "successfulJobsHistoryLimit", "failedJobsHistoryLimit"]),
        PatchKind.Service => ([PatchRole.Data, PatchRole.Sentinel], ["sessionAffinity", "sessionAffinityConfig", "trafficDistribution"]),
        // Not minAvailable, which excludes maxUnavailable: the dry run of a preview keeps a removed field, so the API server would see both.
        PatchKind.PodDisruptionBudget => ([PatchRole.Data, PatchRole.Sentinel, PatchRole.Proxy], ["maxUnavailable", "unhealthyPodEvictionPolicy"]),
        PatchKind.NetworkPolicy => ([], ["ingress", "egress"]),
        _ => (Enum.GetValues<PatchRole>(), []),
    };

    private static IEnumerable<SettingError> Errors(KubernetesPatch patch, string path, PodPatchRules pods)
    {
        var textPath = $"{path}.patch";
        if (string.IsNullOrWhiteSpace(patch.Patch))
            return [new(textPath, Found: null, "is missing; write the patch as a string of YAML, after `patch: |`") { Code = "missing" }];
        PatchField root;
        try
        {
            root = PatchField.Parse(textPath, patch.Patch);
        }
        catch (CommandException e)
        {
            return [new(textPath, Found: null, e.Message.Replace($" [{e.Code}]", "", StringComparison.Ordinal)) { Code = e.Code }];
        }

        // The other rules rely on the types.
        List<SettingError> errors = [.. RoleErrors(patch, path), .. PatchSchema.Errors(root, patch.Kind)];
        return errors.Count > 0 ? errors : root.Members.SelectMany(member => member switch
        {
            { Name: "metadata", Removes: false } => member.Members.SelectMany(MetadataErrors),
            { Name: "spec", Removes: false } => patch.Kind == PatchKind.Pod ? pods.Errors(member, patch.Role) : SpecErrors(member, patch.Kind),
            _ => [member.Refusal("it only merges into `metadata` and `spec`; remove it")],
        });
    }

    private static IEnumerable<SettingError> RoleErrors(KubernetesPatch patch, string path)
    {
        var roles = Allowed(patch.Kind).Roles;
        if (patch.Role is { } role && !roles.Contains(role))
        {
            var others = string.Concat(roles.Select(other => $", or use `{WireName.Of(other)}`"));
            yield return new($"{path}.role", WireName.Of(role), $"has no {patch.Kind} of its own; remove the role{others}") { Code = "conflicting-settings" };
        }
    }

    private static IEnumerable<SettingError> MetadataErrors(PatchField map)
    {
        if (map is not { Name: "labels" or "annotations", Removes: false })
            return [map.Refusal($"{Needed}; set or remove single labels and annotations instead")];
        var entries = map.Members.Select(entry => KeyValuePair.Create(entry.Name, entry.Text ?? ""));
        return map.Members
            .Where(entry => Array.Exists(s_reservedPrefixes, prefix => entry.Name.StartsWith(prefix, StringComparison.Ordinal)))
            .Select(entry => entry.Refusal("selectors and updates depend on the keys with this prefix; use another key"))
            .Concat(KubernetesRules.Syntax(map.Path, entries, values: map.Name == "labels"));
    }

    private static IEnumerable<SettingError> SpecErrors(PatchField spec, PatchKind kind)
    {
        var allowed = Allowed(kind).Fields;
        // Removing the proxies' number leaves it to an autoscaler.
        foreach (var member in spec.Members.Where(member => (kind, member) is not (PatchKind.Deployment, { Name: "replicas", Removes: true })))
        {
            if (member.Name is "template" or "jobTemplate")
                yield return member.Refusal("pods have their own kind; use `kind: Pod`, and start the patch at the pod's `metadata` and `spec`");
            else if (!allowed.Contains(member.Name, StringComparer.Ordinal))
                yield return member.Refusal($"{Needed} or a setting decides it; a {kind} accepts {string.Join(", ", allowed)}");
            else if (kind == PatchKind.NetworkPolicy && member.Removes)
                yield return member.Refusal("the nodes need the generated rules; list only the rules to add");
            else if (member is { Name: "maxUnavailable", Removes: true })
                yield return member.Refusal("a budget without it would block every drain; set a number or a percentage");
        }
    }
}
