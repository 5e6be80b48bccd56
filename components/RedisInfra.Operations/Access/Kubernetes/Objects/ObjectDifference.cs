namespace RedisInfra.Operations;

/// <summary>One way in which a live Kubernetes object differs from its manifest.</summary>
/// <param name="Text">Names the object and the field.</param>
internal sealed record ObjectDifference(DifferenceCause Cause, string Text)
{
    /// <summary>The field's owner, if an update under Pulumi needs the user's consent to restore the field.</summary>
    public string? ConflictsWith { get; init; }
}
