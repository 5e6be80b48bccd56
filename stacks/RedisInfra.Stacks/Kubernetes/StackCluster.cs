using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Resolves <c>redisinfra:cluster</c> for the preflight and the verification, so that they use the same cluster as the provider.</summary>
/// <param name="cluster">Null under mocks, if the cluster does not exist yet, or if its kubeconfig is unreadable.</param>
internal sealed class StackCluster(KubernetesCluster? cluster)
{
    /// <summary>Null under mocks, and for a stack without Kubernetes.</summary>
    public ClusterMemory? Memory { get; private init; }

    /// <summary>Finds the cluster before any resource is registered.</summary>
    public static async Task<StackCluster> BeforeUpdateAsync(StackConfig config, PreviousUpdate previous)
    {
        var found = await FindAsync(config, previous);
        return new(found) { Memory = await ClusterMemory.ReadAsync(config, previous, found) };
    }

    /// <summary>Returns whether any of the deployments runs in the stack's cluster.</summary>
    public static bool IsUsedBy(IEnumerable<DeploymentConfig> deployments) => deployments.Any(deployment => deployment.Platform is KubernetesPlatform);

    /// <summary>Refuses a program's own Kubernetes provider, because the guards and the CLI would read another cluster than it deploys to.</summary>
    public static IEnumerable<SettingError> ValidateOptions(ComponentResourceOptions? options) =>
        from provider in (options?.Providers ?? []).Append(options?.Provider).OfType<Pulumi.Kubernetes.Provider>()
        select new SettingError("options.providers", provider.GetResourceName(), "a stack file's deployments use the cluster in `redisinfra:cluster`; name it there, and remove this provider")
        { Code = "conflicting-settings" };

    /// <summary>Returns a platform that verifies its deployment in the cluster that this update deploys to.</summary>
    /// <param name="kubeconfig">The provider's kubeconfig. Null to use this machine's kubeconfig.</param>
    public static RedisPlatform AfterUpdate(RedisPlatform platform, ClusterConfig settings, Output<string>? kubeconfig)
    {
        async Task<KubernetesCluster> ResolveAsync() =>
            KubernetesCluster.FromProvider(kubeconfig is null ? null : await OutputUtilities.GetValueAsync(kubeconfig), settings.Context);

        return platform is KubernetesPlatform kubernetes ? kubernetes with { ClusterAfterUpdate = ResolveAsync } : platform;
    }

    /// <summary>Returns the configuration with platforms whose guards read this cluster.</summary>
    public async Task<StackConfig> AddToAsync(StackConfig config)
    {
        async Task<DeploymentConfig> LocateAsync(DeploymentConfig deployment) => deployment.Platform is KubernetesPlatform platform
            ? deployment.On(await platform.InClusterAsync(cluster, deployment.Name))
            : deployment;

        return config with { Deployments = [.. await Task.WhenAll(config.Deployments.Select(LocateAsync))] };
    }

    /// <summary>Returns the access to a deployment in the stack's outputs, which do not name a cluster.</summary>
    public PlatformAccess? AccessOf(RunningDeployment running) => new KubernetesPlatform { Cluster = cluster }.AccessOf(running);

    private static async Task<KubernetesCluster?> FindAsync(StackConfig config, PreviousUpdate previous)
    {
        if (!config.Engine.IsLive || !IsUsedBy(config.Deployments))
            return null;
        var settings = config.Cluster;
        if (settings is { Aks: null, Stack: null })
            return settings is { Kubeconfig: null, Context: null } ? null : KubernetesCluster.FromProvider(settings.Kubeconfig, settings.Context);

        // Remove the device login that a kubeconfig exported by an earlier release may still use.
        var kubeconfig = settings.Stack is { } stack
            ? await ReadOutputAsync(stack, settings.Output)
            : AksKubeconfig.WithoutDeviceLogin(previous.Kubeconfig ?? "");
        return string.IsNullOrEmpty(kubeconfig) ? null : KubernetesCluster.FromProvider(kubeconfig, context: null);
    }

    private static async Task<string?> ReadOutputAsync(string stack, string output)
    {
        try
        {
            return (await PreviousUpdate.ReadOutputsAsync(stack)).GetValueOrDefault(output) as string;
        }
        catch (Exception)
        {
            return null; // the StackReference reports the same error when it is registered
        }
    }
}
