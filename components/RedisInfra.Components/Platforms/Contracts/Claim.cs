namespace RedisInfra.Components;

/// <summary>Something that only one part of a stack can use, such as an address or a network.</summary>
/// <param name="Setting">The path of the setting that selects it, relative to the deployment.</param>
/// <param name="Thing">What is claimed.</param>
/// <param name="Owner">The owner of the claim, as shown in error messages.</param>
internal sealed record Claim(string Setting, string Thing, string Owner)
{
    /// <summary>Whether the claim applies only within one Pulumi provider, such as one Kubernetes cluster. A program can have several providers.</summary>
    public bool OfProvider { get; init; }
}
