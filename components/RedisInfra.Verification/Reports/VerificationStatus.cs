namespace RedisInfra.Verification;

/// <summary>The outcome of a check or a drill. One that did not run is never reported as passed.</summary>
public enum VerificationStatus
{
    Passed,
    Failed,
    NotApplicable,
}
