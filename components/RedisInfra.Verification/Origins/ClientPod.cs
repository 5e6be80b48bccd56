namespace RedisInfra.Verification;

/// <summary>The pod of a client, or of a proxy.</summary>
/// <param name="Name">The namespace and the name, such as <c>shop/web-7d9f8c6b5-x2k4p</c>.</param>
/// <param name="Workload">What the pods of one workload have in common, such as <c>shop/web-*</c>.</param>
/// <param name="Machine">The Kubernetes node that runs it.</param>
internal sealed record ClientPod(string Name, string Workload, string? Machine)
{
    /// <summary>Before this time, its address may have been another pod's.</summary>
    public DateTimeOffset? CreatedAt { get; init; }
}
