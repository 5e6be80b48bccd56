using Pulumi;

namespace RedisInfra.Components;

/// <summary>The outputs that only one platform has. That platform's folder has their public view.</summary>
internal abstract record PlatformOutputs
{
    /// <summary>Null if the platform has no namespaces.</summary>
    public virtual Output<string>? Namespace => null;
}
