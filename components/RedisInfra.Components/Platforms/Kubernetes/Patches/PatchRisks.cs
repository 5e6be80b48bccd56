using System.Globalization;
using System.Text.Json;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Warns of valid patches that are likely to cause an outage. Each has a legitimate use, so none is refused.</summary>
internal static class PatchRisks
{
    private const int SafeLivenessSeconds = 60;

    public static IEnumerable<SettingAdvice> Of(KubernetesPlatform platform, ExpectedShape shape)
    {
        var specs = (
            from each in platform.Patches.Index()
            let spec = PatchField.Parse($"{PatchRules.PathOf(each.Index)}.patch", each.Item.Patch)["spec"]
            where spec is not null
            select (each.Item.Role, Spec: spec)).ToList();

        // Several patches may change one container, and the last value of each field counts.
        var containers =
            from role in Enum.GetValues<PatchRole>()
            from patch in specs
            where PatchTarget.Includes(patch.Role, role)
            from container in patch.Spec.Members.Where(list => list.Name is "containers" or "initContainers").SelectMany(list => list.Items)
            group container by (role, container["name"]!.Text) into changes
            where !changes.Last().Removes
            select changes.ToList();
        return specs.Select(patch => OfBudget(patch.Spec["maxUnavailable"], patch.Role, shape))
            .Concat(containers.SelectMany(changes => new[] { OfLiveness(changes), OfSecurity(changes, platform) }))
            .OfType<SettingAdvice>()
            .Distinct();
    }

    private static SettingAdvice? OfBudget(PatchField? limit, PatchRole? role, ExpectedShape shape)
    {
        var text = limit?.Value.ToString() ?? "";
        if (!int.TryParse(text.TrimEnd('%'), CultureInfo.InvariantCulture, out var number))
            return null;
        if (number == 0)
            return Warning(limit!, $"{text} allows no eviction, so every drain and `redisinfra restart` is blocked; use 1");

        // Kubernetes rounds a percentage up.
        double EvictedOf(int pods) => text.EndsWith('%') ? Math.Ceiling(pods * (double)number / 100) : number;
        var takesShard = PatchTarget.Includes(role, PatchRole.Data) && EvictedOf(shape.ReplicasPerPrimary + 1) > Math.Max(1, shape.ReplicasPerPrimary);
        var takesQuorum = PatchTarget.Includes(role, PatchRole.Sentinel) && shape.Sentinels > 0 && EvictedOf(shape.Sentinels) * 2 >= shape.Sentinels;
        return takesShard || takesQuorum || text == "100%"
            ? Warning(limit!, $"{text} lets drains evict so many pods at once that none can take over; use 1")
            : null;
    }

    private static SettingAdvice? OfLiveness(List<PatchField> changes)
    {
        if (changes[0]["name"]!.Text != "redis" || Last(changes, "livenessProbe") is not { } probe)
            return null;
        long ValueOf(string field, int generated, int ofKubernetes) => Last(changes, $"livenessProbe.{field}") switch
        {
            null => generated,
            { Removes: false } set when set.Value.GetInt32() > 0 => set.Value.GetInt32(),
            _ => ofKubernetes,
        };

        // The first failure can come at once, so only the later ones take a period each.
        var seconds = ValueOf("periodSeconds", NodePod.LivenessPeriodSeconds, 10) * (ValueOf("failureThreshold", NodePod.LivenessFailures, 3) - 1);
        return seconds < SafeLivenessSeconds
            ? Warning(probe, $"kills a server {seconds} s after its first failed probe, which a fork on a busy Kubernetes node can outlast; allow at least {SafeLivenessSeconds} s")
            : null;
    }

    private static SettingAdvice? OfSecurity(List<PatchField> changes, KubernetesPlatform platform)
    {
        // The generated containers and `platform.sidecars` meet the standard unless a patch changes that.
        var isAdded = changes[0]["image"] is not null && platform.Sidecars.All(sidecar => sidecar.Name != changes[0]["name"]!.Text);
        PatchField? Field(string path) => Last(changes, $"securityContext.{path}");
        (bool IsViolated, string Remedy)[] rules =
        [
            (Field("allowPrivilegeEscalation") is { } escalation ? escalation.Value.ValueKind != JsonValueKind.False : isAdded, "`allowPrivilegeEscalation: false`"),
            (Field("capabilities.drop")?.Items.All(item => item.Text != "ALL") ?? isAdded, "`capabilities: { drop: [ALL] }`"),
            (Field("capabilities.add")?.Items.Any(item => item.Text != "NET_BIND_SERVICE") == true, "no added capability but NET_BIND_SERVICE"),
            (Field("privileged")?.Value.ValueKind == JsonValueKind.True, "`privileged: false`"),
            (Field("runAsNonRoot")?.Value.ValueKind == JsonValueKind.False || Field("runAsUser")?.Value.ToString() == "0", "a user other than root"),
            (Field("seccompProfile.type")?.Text == "Unconfined", "a seccomp profile"),
        ];
        var remedies = string.Join(" and ", rules.Where(rule => rule.IsViolated).Select(rule => rule.Remedy));
        return platform.CreateNamespace && remedies.Length > 0
            ? Warning(changes[^1], $"a namespace that the stack creates enforces the `restricted` Pod Security Standard, and would reject the pods; the container's `securityContext` needs {remedies}")
            : null;
    }

    private static PatchField? Last(List<PatchField> changes, string path) => changes.Select(change => change.Changing(path)).LastOrDefault(field => field is not null);

    private static SettingAdvice Warning(PatchField field, string message) => new(field.Path, $"{message} [patch-risky]", IsWarning: true);
}
