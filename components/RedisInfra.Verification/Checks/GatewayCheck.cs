namespace RedisInfra.Verification;

/// <summary>
/// Checks the pods of the gateway for external clients. It fails only if none of them relays anything, because load, or
/// one lost machine of a large cluster, must not fail an update.
/// </summary>
/// <remarks>
/// <para>No pod of the gateway is down, hung, full or saturated. It fails only if every pod is down or hung, and otherwise warns. The verification Job
/// does not run it.</para>
/// </remarks>
internal sealed class GatewayCheck() : Check("gateway")
{
    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var report = (await GatewayReport.ReadAsync(context.Deployment, CancellationToken.None))!;
        var (problems, warnings) = report.IsOut
            ? (report.Problems, report.Warnings)
            : ([], [.. report.Problems, .. report.Warnings]);
        return new([.. problems.Select(problem => problem.Message)], report.Summary)
        {
            Warning = warnings.IsEmpty ? null : string.Join("; ", warnings),
        };
    }
}
