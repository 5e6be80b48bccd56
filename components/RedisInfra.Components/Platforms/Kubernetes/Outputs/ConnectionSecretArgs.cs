using Pulumi;

namespace RedisInfra.Components;

/// <summary>The optional arguments of <see cref="KubernetesOutputs.AddConnectionSecret"/>.</summary>
public sealed class ConnectionSecretArgs
{
    /// <summary>
    /// A fixed name, for an application that mounts the Secret, or that this program does not deploy. That Secret is updated in place. Default: a
    /// generated name that changes with the content, which restarts the pods that use it.
    /// </summary>
    public Input<string>? Name { get; init; }

    /// <summary>The application's namespace. Also list it in <see cref="NetworkPolicySettings.ClientNamespaces"/>. Default: the deployment's.</summary>
    public Input<string>? Namespace { get; init; }

    /// <summary>The name of one of the <see cref="Redis.Users"/>. Default: the user <c>default</c>.</summary>
    public string? User { get; init; }
}
