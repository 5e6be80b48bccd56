using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>Turns the warnings about the gateway into findings. Its problems are among those of <c>status</c>.</summary>
internal static class GatewayFindings
{
    public static IEnumerable<Finding> Find(FindingContext context) =>
        from warning in context.Evidence.Status.GatewayWarnings
        where warning.Code is not GatewayReport.Unknown
        let sentences = warning.Text.Split(". ")
        select new Finding(Severity.Warning, warning.Code!, sentences[0])
        {
            Evidence = [.. sentences[1..^1]],
            Advice = sentences[^1],
            Next = $"redisinfra logs {context.Evidence.Status.Name}-gateway --stack {context.Stack}",
            Harm = warning.Code is GatewayReport.Saturated ? Harm.Delay : Harm.Failures,
        };

    /// <summary>Says what is unknown about the gateway.</summary>
    public static IEnumerable<string> LimitsOf(DeploymentStatus status) =>
        status.GatewayWarnings.Where(warning => warning.Code is GatewayReport.Unknown).Select(warning => warning.Message);
}
