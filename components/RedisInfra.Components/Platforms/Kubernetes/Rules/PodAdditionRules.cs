using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>Validates the sidecars and volumes that users add to data pods. They must not reuse a name or path that the pod already has.</summary>
internal static class PodAdditionRules
{
    private static readonly string[] s_containers = ["redis", "exporter"];
    private static readonly string[] s_volumes = ["scripts", "configuration", "home", "data", "passwords", "applications", "exporter", "certificate"];
    private static readonly string[] s_paths = ["/data", Pods.ScriptsPath, "/etc/redis-", "/run/redis-node"];

    public static IEnumerable<SettingError> Errors(KubernetesPlatform platform, ExpectedShape shape) =>
    [
        .. ValidateUniqueNames("platform.sidecars", s_containers, platform.Sidecars.Select(s => s.Name)),
        .. ValidateImages(platform),
        .. ValidateUniqueNames("platform.volumes", s_volumes, platform.Volumes.Select(v => v.Name)),
        .. platform.Volumes.SelectMany((volume, i) => Errors(volume, $"platform.volumes[{i}]")),
        .. ValidateUniquePaths(platform),
        .. ValidateExistingClaim(platform, shape),
    ];

    private static IEnumerable<SettingError> ValidateImages(KubernetesPlatform platform)
    {
        foreach (var (index, sidecar) in platform.Sidecars.Index())
        {
            if (sidecar.Image is null)
                yield return new($"platform.sidecars[{index}].image", Found: null, "is missing; set the sidecar's image");
        }
    }

    private static IEnumerable<SettingError> ValidateUniqueNames(string path, string[] own, IEnumerable<string> names)
    {
        var known = own.ToHashSet(StringComparer.Ordinal);
        foreach (var (index, name) in names.Index())
        {
            if (name is null)
                yield return new($"{path}[{index}].name", Found: null, "is missing; set a unique name");
            else if (!known.Add(name))
                yield return new($"{path}[{index}].name", name, "is already used in the pod; choose a different name");
        }
    }

    private static IEnumerable<SettingError> ValidateUniquePaths(KubernetesPlatform platform)
    {
        var byPath = platform.Volumes.Index()
            .Where(entry => entry.Item.Path is not null)
            .GroupBy(entry => entry.Item.Path, StringComparer.Ordinal);
        foreach (var (index, volume) in byPath.SelectMany(volumes => volumes.Skip(1)))
        {
            yield return new($"platform.volumes[{index}].path", volume.Path, "is already used by another volume; choose a different path")
            { Code = "duplicate-path" };
        }
    }

    private static IEnumerable<SettingError> ValidateExistingClaim(KubernetesPlatform platform, ExpectedShape shape)
    {
        if (platform.Storage.ExistingClaim is { } claim && shape.DataNodes > 1)
        {
            yield return new("platform.storage.existingClaim", claim,
                "is a single volume, but each node needs its own; remove this setting, or use the `standalone` topology")
            { Code = "needs-other-setting" };
        }
    }

    public static bool IsOwnVolume(string? name) => s_volumes.Contains(name, StringComparer.Ordinal);

    public static bool IsFreeMountPath(string? path) =>
        path is not null
        && path.StartsWith('/')
        && !path.Contains(':', StringComparison.Ordinal)
        && !s_paths.Any(own => path.StartsWith(own, StringComparison.Ordinal));

    private static IEnumerable<SettingError> Errors(PodVolume volume, string path)
    {
        if (!IsFreeMountPath(volume.Path))
            yield return new(
                $"{path}.path",
                volume.Path,
                "must be an absolute path that the Redis container does not already use, such as /etc/logs");
        if (new[] { volume.ConfigMap, volume.Secret, volume.Claim }.Count(source => source is not null) != 1)
            yield return new(path, volume.Name, "must set exactly one of `configMap`, `secret` and `claim`");
    }
}
