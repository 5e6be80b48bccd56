namespace RedisInfra.Operations;

/// <summary>A Job that <c>render</c> named, read from a cluster or from the manifests that were last rendered.</summary>
/// <param name="Checksum">The hash of the Job's contents. Null if an earlier release rendered the Job.</param>
internal sealed record RenderedJob(string Name, string? Checksum)
{
    public const string ChecksumAnnotation = "redisinfra.io/checksum";
}
