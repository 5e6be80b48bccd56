using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>The deployment that a platform is asked to create.</summary>
public sealed record PlatformRequest : ChildRequest
{
    internal PlatformRequest(ResolvedDeployment deployment, Resource parent)
        : base(deployment.Name, parent) => (Deployment, Engine) = (deployment, deployment.Platform.Engine);

    /// <summary>The deployment's topology, platform and settings, with plain values in place of outputs.</summary>
    public RedisArgs Args => new() { Topology = Deployment.Topology, Platform = Deployment.Platform, Settings = Settings };

    internal ResolvedDeployment Deployment { get; }

    internal RedisSettings Settings => Deployment.Settings;

    /// <summary>The result of the guards. Null before they have run, and under mocks or the embedded engine.</summary>
    internal CheckedUpdate? Checked { get; init; }

    /// <summary>The secrets that a rendered deployment already has. Null if the engine's state holds them.</summary>
    internal SecretReuse? Secrets { get; init; }
}
