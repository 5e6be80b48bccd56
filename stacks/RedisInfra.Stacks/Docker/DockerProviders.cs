using System.Text.RegularExpressions;
using Pulumi;
using Pulumi.Docker;

namespace RedisInfra.Stacks;

/// <summary>Registers one provider for each Docker daemon that a deployment names. Other deployments use the docker command's default daemon.</summary>
internal sealed partial class DockerProviders
{
    private readonly Dictionary<string, Provider> _providers = new(StringComparer.Ordinal);

    public DockerProviders(IEnumerable<DeploymentConfig> deployments)
    {
        foreach (var deployment in deployments)
        {
            if (HostOf(deployment) is not { } host || _providers.ContainsKey(host))
            {
                continue;
            }

            // A resource's name can be neither unknown nor secret.
            var name = deployment.References.Has("platform.host") ? $"of-{deployment.Name}" : InvalidNameCharacters().Replace(host, "-");
            _providers[host] = new Provider($"docker-{name}", new ProviderArgs { Host = deployment.References.Mark(host, [host]) });
        }
    }

    /// <summary>Adds the provider of the deployment's daemon to its component's options, if the deployment names a daemon.</summary>
    public void AddTo(ComponentResourceOptions options, DeploymentConfig deployment)
    {
        if (HostOf(deployment) is { } host)
        {
            options.Providers.Add(_providers[host]);
        }
    }

    private static string? HostOf(DeploymentConfig deployment) => deployment.Platform.Daemon;

    [GeneratedRegex("[^A-Za-z0-9.]+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex InvalidNameCharacters();
}
