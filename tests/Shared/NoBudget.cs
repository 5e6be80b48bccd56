namespace RedisInfra.Tests;

/// <summary>
/// For a test that runs drills but is not about time. Beside other tests, a write gap measures the machine. The limits
/// on lost writes still apply.
/// </summary>
internal static class NoBudget
{
    public const string WriteGap = "3m";

    /// <summary>The entry for <c>redisinfra:verification</c>.</summary>
    public const string Setting = $"budgets: {{ writeGap: {WriteGap} }}";

    /// <summary>A line to append to a stack file that has no <c>redisinfra:verification</c>.</summary>
    public const string Line = $"\n  redisinfra:verification: {{ {Setting} }}";
}
