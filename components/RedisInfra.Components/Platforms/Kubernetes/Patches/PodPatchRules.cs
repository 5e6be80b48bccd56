using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Refuses the changes to a pod's <c>spec</c> that would break failover, switchover or the data. Call it for each patch in order.</summary>
internal sealed class PodPatchRules(KubernetesPlatform platform)
{
    private const string HostsInitContainer = "hosts";
    private const string Ids = "the data files belong to these ids; use `platform.securityContext`";
    private const string Resources = "it has a setting; use `memory.limit`, `platform.cpu` or `platform.resources`";

    private static readonly (PatchRole Role, string Name)[] s_containers =
    [
        (PatchRole.Data, "redis"), (PatchRole.Data, "exporter"), (PatchRole.Sentinel, "sentinel"), (PatchRole.Sentinel, "exporter"),
        (PatchRole.Proxy, ProxyPods.ContainerName), (PatchRole.Jobs, "form"), (PatchRole.Jobs, "verification"), (PatchRole.Backup, KubernetesBackup.Purpose),
        (PatchRole.Data, HostsInitContainer), (PatchRole.Sentinel, HostsInitContainer), (PatchRole.Jobs, KubernetesJobs.ClientInitContainer),
    ];

    private static readonly string[] s_variables =
    [
        "PATH", "POD_NAME", "POD_DOMAIN", "POD_ZONE", "ANNOUNCE_IP", "NODE_HOST", "NODE_HOME", "DATA_DIR", "CONFIG", "PASSWORDS", "STOP_SECONDS", "TEND",
        "DNS_SECONDS", "HOSTS_FILE", "KEEPS_DATA", "APPLICATIONS", "CONF_DIR", "SECRETS_DIR", "PROXY_DIR", "RUN_DIR", "TLS", "SERVER_PROGRAM",
        Operations.BackupOwnerInputs.ProjectVariable, Verification.ClusterNames.SearchVariable, TeamSecrets.Variable,
    ];

    // The volumes and mounts beyond those that PodAdditionRules knows.
    private static readonly string[] s_volumes = ["tmp", "targets", "backups", "credentials", "run", KubernetesBackup.ClusterCaVolume, ExternalGateway.SentinelVolume];
    private static readonly string[] s_paths = ["/etc/hosts", "/tmp", "/backups", ProxyPods.RunPath];

    private static readonly (string[] Paths, string Reason)[] s_podFields =
    [
        (["terminationGracePeriodSeconds", "shareProcessNamespace", "hostPID"], "a primary's switchover before it stops depends on it; remove it"),
        (["restartPolicy", "activeDeadlineSeconds", "ephemeralContainers", "enableServiceLinks"], "the node scripts depend on it; remove it"),
        (["hostNetwork", "hostname", "hostnameOverride", "subdomain", "setHostnameAsFQDN"], "nodes find each other by their pods' names; remove it"),
        (["dnsPolicy", "dnsConfig.options"], "a slow or missing DNS answer would delay failovers; remove it"),
        (["serviceAccount", "serviceAccountName"], "it has a setting; use `platform.serviceAccount` or `platform.backupServiceAccount`"),
        (["resources"], "each container has its own; use `memory.limit`, `platform.cpu` and `platform.resources`"),
        (["securityContext.runAsUser", "securityContext.runAsGroup", "securityContext.fsGroup", "securityContext.fsGroupChangePolicy"], Ids),
    ];

    private static readonly (string[] Paths, string Reason)[] s_containerFields =
    [
        (["command", "args", "workingDir", "restartPolicy", "restartPolicyRules"], "the deployment decides how its programs start; remove it"),
        (["lifecycle"], "the hooks let a pod stop without losing writes; remove it"),
        (["ports"], "the Services and the NetworkPolicy refer to the ports; use `networking.port`"),
        (["image"], "it has a setting, such as `platform.image`; use that, or give a new container another name"),
        (["resources.limits.memory", "resources.limits.cpu"], Resources),
        (["securityContext.runAsUser", "securityContext.runAsGroup"], Ids),
        (
            [
                "startupProbe.exec", "startupProbe.httpGet", "startupProbe.tcpSocket", "startupProbe.grpc",
                "readinessProbe.exec", "readinessProbe.httpGet", "readinessProbe.tcpSocket", "readinessProbe.grpc",
                "livenessProbe.exec", "livenessProbe.httpGet", "livenessProbe.tcpSocket", "livenessProbe.grpc",
            ],
            "the checks decide when a server is restarted, and when a drain may take the next pod; change only the probe's timing"),
    ];

    /// <summary>The containers of <c>platform.sidecars</c> and of earlier patches, which a patch may change freely.</summary>
    private readonly List<(PatchRole? Role, string List, string Name)> _added =
        [.. platform.Sidecars.Select(sidecar => ((PatchRole?)PatchRole.Data, "containers", sidecar.Name))];

    public List<SettingError> Errors(PatchField spec, PatchRole? role) =>
    [
        .. Protect(spec, s_podFields),
        .. ProtectItems(spec["volumes"], name => PodAdditionRules.IsOwnVolume(name) || s_volumes.Contains(name, StringComparer.Ordinal),
            "the generated volumes hold the data, scripts and secrets; add a volume with another name"),
        .. spec.Members.Where(list => list.Name is "containers" or "initContainers").SelectMany(list => list.Removes
            ? [list.Refusal("the pod needs its containers; list only those to change or add")]
            : list.Items.SelectMany(container => ContainerErrors(container, role))),
    ];

    private static IEnumerable<SettingError> Protect(PatchField parent, (string[] Paths, string Reason)[] fields) =>
        fields.SelectMany(rule => rule.Paths.Select(parent.Changing).OfType<PatchField>().Select(change => change.Refusal(rule.Reason))).Distinct();

    /// <summary>Refuses to remove a list, or to change an item with a generated key.</summary>
    private static IEnumerable<SettingError> ProtectItems(PatchField? list, Func<string, bool> isGenerated, string reason) => list switch
    {
        null => [],
        { Removes: true } => [list.Refusal(reason)],
        _ => list.Items.Select(item => item[list.MergeKey!]!).Where(key => isGenerated(key.Text!)).Select(key => key.Refusal(reason)),
    };

    private static IEnumerable<SettingError> GeneratedContainerErrors(PatchField container) =>
    [
        .. Protect(container, s_containerFields),
        // Removing the request leaves it to a right-sizer.
        .. container.Changing("resources.requests.cpu") is { Removes: false } request ? [request.Refusal(Resources)] : Array.Empty<SettingError>(),
        .. ProtectItems(container["env"], name => s_variables.Contains(name, StringComparer.Ordinal), "the scripts read this variable; use another name"),
        .. (container["envFrom"]?.Items ?? []).Where(source => string.IsNullOrEmpty(source["prefix"]?.Text))
            .Select(source => source.Refusal("its variables could replace those that the scripts read; give it a `prefix`, or use `env`")),
        .. ProtectItems(container["volumeMounts"], IsGeneratedPath, "the generated mounts hold the data, scripts and secrets; use another absolute path"),
    ];

    private static bool IsGeneratedPath(string path) =>
        !PodAdditionRules.IsFreeMountPath(path)
        || path.TrimEnd('/').Split('/').Skip(1).Any(segment => segment is "" or "." or "..")
        || Array.Exists(s_paths, own => path.StartsWith(own, StringComparison.Ordinal));

    private IEnumerable<SettingError> ContainerErrors(PatchField container, PatchRole? role)
    {
        var name = container["name"]!;
        var generated = s_containers.Where(own => PatchTarget.Includes(role, own.Role)).Select(own => own.Name).Distinct(StringComparer.Ordinal).ToList();
        if (generated.Contains(name.Text!, StringComparer.Ordinal))
        {
            var list = name.Text is HostsInitContainer or KubernetesJobs.ClientInitContainer ? "initContainers" : "containers";
            return container.Name == list && !container.Removes
                ? GeneratedContainerErrors(container)
                : [name.Refusal("the pod needs its container of this name; use another name")];
        }

        if (container["image"] is { Text: { } image } imageField)
        {
            _added.Add((role, container.Name, name.Text!));
            return container.Name == "containers" && PatchTarget.Includes(role, PatchRole.Backup)
                ? [name.Refusal("a Job does not end while an added container runs; select another role, or use `initContainers` with `restartPolicy: Always`")]
                : KubernetesRules.UnpinnedImages([(imageField.Path, image)]);
        }

        var isKnown = _added.Exists(added => (added.List, added.Name) == (container.Name, name.Text)
            && (PatchTarget.Includes(role, added.Role) || PatchTarget.Includes(added.Role, role)));
        return isKnown && container["image"] is null
            ? []
            : [name.Error($"is a new container, so it needs an `image`. The generated containers are {string.Join(", ", generated)}", "missing")];
    }
}
