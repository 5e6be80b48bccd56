namespace RedisInfra.Operations;

/// <summary>One way in which a live Kubernetes object differs from its manifest.</summary>
/// <param name="Text">Names the object and the field.</param>
internal sealed record ObjectDifference(DifferenceCause Cause, string Text);
