using System.Text.RegularExpressions;

namespace RedisInfra.Operations;

/// <summary>What a platform knows about a deployment, for the settings whose default depends on what runs.</summary>
/// <param name="Version">Null for a new deployment, if the platform does not answer, and if the image's name shows no version of Redis.</param>
/// <param name="HasData">Whether the platform stores data of the deployment.</param>
internal sealed partial record DeployedServer(Version? Version, bool HasData = true)
{
    public static DeployedServer None { get; } = new(Version: null, HasData: false);

    /// <summary>Only Kubernetes has proxies.</summary>
    public ProxyDefaults Proxies { get; init; } = ProxyDefaults.Unknown;

    /// <summary>Describes the nodes that run these images. During a rollout the oldest counts, so that reverting the setting rolls back.</summary>
    public static DeployedServer Running(IEnumerable<string?> images) => new(images.Select(VersionOf).Min());

    /// <inheritdoc cref="UsersVolume.IsKeptAsync"/>
    public bool KeepsUsersVolume { get; init; }

    /// <summary>Returns the version in a name such as <c>corp.example/redis:8.8.6-alpine</c>. Null for another server, and for a Redis that cannot run our nodes.</summary>
    public static Version? VersionOf(string? image) =>
        Version.TryParse(RedisTag().Match(image ?? "").Groups["version"].Value, out var version) && version.Major >= 7 ? version : null;

    [GeneratedRegex(@"(^|/)redis:(?<version>[0-9]+\.[0-9]+(\.[0-9]+)?)([-@][^/]*)?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex RedisTag();
}
