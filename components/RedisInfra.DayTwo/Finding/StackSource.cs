namespace RedisInfra.DayTwo;

/// <summary>Where a stack's deployments were found.</summary>
internal enum StackSource
{
    /// <summary>The embedded engine's state.</summary>
    Embedded,

    /// <summary>The outputs of the Pulumi stack.</summary>
    Pulumi,

    /// <summary>The file that <c>--targets</c> names. The Pulumi CLI may not be available.</summary>
    TargetsFile,

    /// <summary>The Kubernetes cluster, in the namespaces that the stack file names. Either engine may have deployed them.</summary>
    Cluster,
}
