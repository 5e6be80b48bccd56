using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Validates a deployment's settings for the Kubernetes platform.</summary>
internal sealed partial class KubernetesRules(KubernetesPlatform platform, RedisTopology topology, RedisSettings settings)
{
    public IEnumerable<SettingError> Errors() =>
    [
        .. Names(), .. Images(), .. Storage(), .. Families(), .. Labels(), .. Tolerations(), .. Draining(), .. Allowed(),
        .. Ephemeral(), .. EphemeralSentinels(), .. ScrapeInterval(), .. DeliveredSecretRules.Errors(settings),
        .. new ExternalAccessRules(platform, topology.Shape(settings), settings).Errors(),
        .. PrimaryServiceRules.Errors(platform, topology.Shape(settings)), .. PodIdentity.Errors(platform.SecurityContext),
        .. ServiceAliases.Errors(platform, topology.Shape(settings)),
        .. PodAdditionRules.Errors(platform, topology.Shape(settings)), .. ResourceRules.Errors(platform),
        .. ModuleBundle.ValidateImage(platform.Image, settings), .. PatchRules.Errors(platform),
    ];

    public static bool IsLabel(string text) => LabelPattern().IsMatch(text);

    private IEnumerable<SettingError> Allowed()
    {
        var isEnforced = platform.NetworkPolicy.Enabled || platform.Service is { Type: ServiceAccess.LoadBalancer } or { Domain: not null };
        if (!settings.Networking.Allow.IsEmpty && !isEnforced)
        {
            yield return new SettingError("networking.allow", string.Join(", ", settings.Networking.Allow),
                "has no effect while `platform.networkPolicy.enabled` is false, because any client can then connect; remove one of the two settings");
        }
    }

    private IEnumerable<SettingError> Names() =>
    [
        .. Named(LabelPattern(), "1 to 63 lower-case letters, digits and hyphens, starting and ending with a letter or digit",
            [
                ("platform.namespace", platform.Namespace),
                ("platform.networkPolicy.monitoringNamespace", platform.NetworkPolicy.MonitoringNamespace),
                .. platform.NetworkPolicy.ClientNamespaces.Select((n, i) => ($"platform.networkPolicy.clientNamespaces[{i}]", (string?)n)),
                .. DeliveredSecret.AllOf(settings.Auth).Select(secret => (secret.Setting, (string?)secret.Namespace)),
                .. platform.Sidecars.Select((s, i) => ($"platform.sidecars[{i}].name", (string?)s.Name)),
                .. platform.Volumes.Select((v, i) => ($"platform.volumes[{i}].name", (string?)v.Name)),
            ]),
        .. Named(ServicePattern(), "1 to 63 lower-case letters, digits and hyphens, starting with a letter and not ending with a hyphen",
            ServiceAliases.Of(platform).Select(alias => (alias.Setting, (string?)alias.Name))),
        .. Named(SubdomainPattern(), "1 to 253 lower-case letters, digits, hyphens and dots, starting and ending with a letter or digit",
            [
                ("platform.storage.class", platform.Storage.Class),
                ("platform.storage.existingClaim", platform.Storage.ExistingClaim),
                ("platform.priorityClass", platform.PriorityClass),
                ("auth.existingSecret", settings.Auth.ExistingSecret), ("tls.caSecret", settings.Tls.CaSecret),
                ("platform.serviceAccount", platform.ServiceAccount), ("platform.backupServiceAccount", platform.BackupServiceAccount),
                (ExternalAccess.CertificateSetting, platform.Service.CertificateSecret),
                ("platform.service.host", platform.Service.Host), ("platform.clusterDomain", platform.ClusterDomain),
                .. platform.ImagePullSecrets.Select((n, i) => ($"platform.imagePullSecrets[{i}]", (string?)n)),
            ]),
    ];

    private static IEnumerable<SettingError> Named(Regex pattern, string allowed, IEnumerable<(string Path, string? Found)> settings) =>
        from setting in settings
        where setting.Found is not null && !pattern.IsMatch(setting.Found)
        select new SettingError(setting.Path, setting.Found, $"must be a Kubernetes name: {allowed}");

    private IEnumerable<SettingError> Images() => UnpinnedImages(
        [
            ("platform.image", platform.Image), ("platform.exporterImage", platform.ExporterImage),
            ("platform.verificationImage", platform.VerificationImage), ("platform.primaryService.image", platform.PrimaryService.Image),
            ("platform.service.gatewayImage", platform.Service.GatewayImage),
            .. platform.Sidecars.Select((s, i) => ($"platform.sidecars[{i}].image", (string?)s.Image)),
        ]);

    public static IEnumerable<SettingError> UnpinnedImages(IEnumerable<(string Path, string? Image)> images) =>
        from setting in images
        where setting.Image is not null && !IsPinned(setting.Image)
        select new SettingError(setting.Path, setting.Image,
            "must be pinned to a version; use a tag other than `latest`, preferably with a digest, "
            + $"as in `{DefaultImages.Server}@sha256:…`");

    private static bool IsPinned(string image)
    {
        var tag = image.Split('@')[0].Split('/')[^1].Split(':');
        return image.Contains("@sha256:", StringComparison.Ordinal) || tag is [_, not ("" or "latest")];
    }

    private IEnumerable<SettingError> Storage()
    {
        var data = MemoryBudget.For(settings, topology.Shape(settings)).MaxMemory;
        if (settings.Persistence.Mode != PersistenceMode.None && platform.Storage.Size.Bytes < 2 * data.Bytes)
        {
            yield return Error("platform.storage.size", platform.Storage.Size,
                $"must be at least {new MemorySize(2 * data.Bytes)} (twice `maxmemory`), because Redis writes new data files before it deletes the old ones");
        }
    }

    private IEnumerable<SettingError> Ephemeral()
    {
        static SettingError Conflict(string message) => new("platform.storage.ephemeral", "true", message) { Code = "conflicting-settings" };

        if (!platform.Storage.Ephemeral)
            yield break;
        var shape = topology.Shape(settings);
        var data = MemoryBudget.For(settings, shape).MaxMemory;
        if (settings.Persistence.Mode != PersistenceMode.None)
            yield return Conflict("deletes the data files with each pod; set `persistence.mode: none`, or remove this setting");
        if (platform.Storage.ExistingClaim is not null)
            yield return Conflict("cannot be combined with `existingClaim`; remove one of the two settings");
        if (shape.Failover == FailoverMode.Cluster)
            yield return Conflict("would make a cluster's nodes forget their identities and slots; use a small `size` instead");
        if (shape.ReplicasPerPrimary > 0 && platform.Storage.Size < data)
            yield return Conflict($"needs a `size` of at least {data}, because a replica writes a full sync to disk");
    }

    private IEnumerable<SettingError> EphemeralSentinels()
    {
        static SettingError Lacks(string message) => new("platform.storage.ephemeralSentinels", "true", message) { Code = "needs-other-setting" };

        if (!platform.Storage.EphemeralSentinels)
            yield break;
        if (topology.Shape(settings).Sentinels == 0)
            yield return Lacks("the deployment has no sentinels; remove this setting");
        else if (!platform.Storage.Ephemeral)
            yield return Lacks("is only for a cache, because a replaced sentinel forgets its votes; set `platform.storage.ephemeral: true`, or remove this setting");
    }

    private IEnumerable<SettingError> ScrapeInterval()
    {
        if (platform is { ScrapeInterval: { } interval, Scrape: ScrapeBy.Annotations })
        {
            yield return new("platform.scrapeInterval", Duration.Format(interval),
                "needs a monitor, such as `platform.scrape: podMonitor`. With annotations, set the interval in your Prometheus")
            { Code = "needs-other-setting" };
        }
    }

    private IEnumerable<SettingError> Families()
    {
        if (platform.IpFamilies.Distinct().Count() < platform.IpFamilies.Count)
        {
            yield return Error(
                "platform.ipFamilies",
                string.Join(", ", platform.IpFamilies),
                "lists a family twice; list one family, such as [IPv6], or each family once");
        }
    }

    private IEnumerable<SettingError> Labels() =>
    [
        .. ReservedLabels(),
        .. Syntax("platform.labels", platform.Labels, values: true),
        .. Syntax("platform.nodeSelector", platform.NodeSelector, values: true),
        .. Syntax("platform.annotations", platform.Annotations, values: false),
        .. Syntax("platform.service.annotations", platform.Service.Annotations, values: false),
    ];

    private IEnumerable<SettingError> ReservedLabels() =>
        from label in platform.Labels
        where label.Key != KubernetesLabels.PartOf
        where label.Key.StartsWith(KubernetesLabels.StandardPrefix, StringComparison.Ordinal)
            || label.Key.StartsWith("redisinfra.io/", StringComparison.Ordinal)
        select new SettingError($"platform.labels.{label.Key}", label.Value, "is reserved for redisinfra; remove this label");

    public static IEnumerable<SettingError> Syntax(string path, IEnumerable<KeyValuePair<string, string>> pairs, bool values) =>
        from pair in pairs
        where !KeyPattern().IsMatch(pair.Key) || (values && !ValuePattern().IsMatch(pair.Value))
        select new SettingError($"{path}.{pair.Key}", pair.Value,
            "a key must be up to 63 letters, digits, `-`, `_` and `.`, after an optional domain and `/`; "
            + (values ? "a value must be up to 63 of the same characters, or empty" : "a value can be any text"));

    private IEnumerable<SettingError> Tolerations() =>
        platform.Tolerations.SelectMany((toleration, i) => Errors(toleration).Select(error => error.Under($"platform.tolerations[{i}]")));

    private static IEnumerable<SettingError> Errors(Toleration toleration)
    {
        var matchesAnyValue = toleration.Operator == "Exists";
        var hasValidKey = toleration.Key is { Length: > 0 } key ? KeyPattern().IsMatch(key) : matchesAnyValue;
        if (!matchesAnyValue && toleration.Operator != "Equal")
            yield return new("operator", toleration.Operator, "must be Equal or Exists");
        else if (!hasValidKey)
            yield return new(
                "key",
                toleration.Key,
                "must be a taint's key, such as example.com/pool; to tolerate every taint, set only `operator: Exists`");

        if (toleration.Value is { Length: > 0 } value)
        {
            if (matchesAnyValue)
                yield return new("value", value, "needs `operator: Equal`; remove the value or the operator") { Code = "conflicting-settings" };
            else if (!ValuePattern().IsMatch(value))
                yield return new("value", value, "must be up to 63 letters, digits, `-`, `_` and `.`") { Code = "invalid-value" };
        }

        if (toleration.Effect is not (null or "" or "NoSchedule" or "PreferNoSchedule" or "NoExecute"))
            yield return new("effect", toleration.Effect, "must be NoSchedule, PreferNoSchedule or NoExecute; omit it to match every effect");
    }

    private IEnumerable<SettingError> Draining()
    {
        var sharded = topology.Shape(settings).Failover == FailoverMode.Cluster;
        if (platform.DrainingShards < 0 || (platform.DrainingShards > 0 && !sharded))
        {
            yield return Error("platform.drainingShards", platform.DrainingShards,
                sharded ? "must be 0 or more" : "applies only to the cluster topology; remove this setting");
        }
    }

    private static SettingError Error(string path, object found, string message) =>
        new(path, Convert.ToString(found, CultureInfo.InvariantCulture), message);

    [GeneratedRegex(@"^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex LabelPattern();

    [GeneratedRegex(@"^[a-z]([a-z0-9-]{0,61}[a-z0-9])?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ServicePattern();

    [GeneratedRegex(@"^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SubdomainPattern();

    [GeneratedRegex(@"^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex KeyPattern();

    [GeneratedRegex(@"^([A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?)?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ValuePattern();
}
