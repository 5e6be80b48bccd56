namespace RedisInfra.Verification;

/// <summary>One check of a deployment's state.</summary>
public sealed record CheckResult(string Name, VerificationStatus Status, string Detail)
{
    /// <summary>A warning that does not fail the check; null if there is none.</summary>
    public string? Warning { get; init; }
}
