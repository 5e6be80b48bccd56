using Pulumi;
using Pulumi.Docker;
using RedisInfra.Topology;

namespace RedisInfra.Components.Docker;

/// <summary>Makes Pulumi's Docker provider and the docker command use the same daemon.</summary>
internal static class DockerProviderChoice
{
    // Without a matching provider, Commands would use `platform.host` while the containers are created on another daemon.
    public static IEnumerable<SettingError> Validate(DockerPlatform platform, ComponentResourceOptions? options)
    {
        if (platform.Host is { } host && !MayHaveDockerProvider(options) && !IsDefaultDaemon(host))
        {
            yield return new(
                "platform.host",
                host,
                $"needs a Docker provider for the same daemon; set `docker:host` in the stack configuration, or add to the component's options `Providers = {{ new Pulumi.Docker.Provider(\"engine\", new() {{ Host = \"{host}\" }}) }}`")
            { Code = "missing-provider" };
        }
    }

    // A parent may pass on a provider that cannot be read here.
    private static bool MayHaveDockerProvider(ComponentResourceOptions? options) => options?.Parent is not null || HasDockerProvider(options);

    public static bool HasDockerProvider(ComponentResourceOptions? options) =>
        options is not null && (options.Provider is Provider || options.Providers.OfType<Provider>().Any());

    // The default provider ignores `docker context use`. The embedded engine needs no provider, because it runs the docker command.
    public static Provider? RegisterForContext(DockerPlatform platform, ChildRequest request)
    {
        if (platform is not { Engine.IsEmbedded: false, Host: null, HasGivenProvider: false, Site: { FollowsContext: true, Endpoint: { } endpoint } })
            return null;
        var configured = new Pulumi.Config("docker");
        if ((configured.Get("host") ?? configured.Get("context") ?? configured.Get("registryAuth")) is not null)
            return null;
        var args = new ProviderArgs { Host = endpoint.Host };
        if (endpoint.CertificatePath is { } path)
            args.CertPath = path;
        return new($"{request.Name}-docker", args, request.Child());
    }

    private static bool IsDefaultDaemon(string host) =>
        host == new Pulumi.Config("docker").Get("host") || host == Environment.GetEnvironmentVariable("DOCKER_HOST");
}
