namespace RedisInfra.Verification;

/// <summary>Checks that a supervised monitor loop is armed beside every server. A loop of an earlier release is only a warning.</summary>
/// <remarks>
/// <para>The monitor loop and its supervisor run beside every server. The check only warns if a loop is outdated, if no node has ever reported that its
/// loop runs, or if the pods' DNS has a wildcard record.</para>
/// </remarks>
internal sealed class ProtectionCheck() : Check("protection")
{
    // A check is retried only for its problems. But a loop that an update has just started or replaced must not cause a warning either.
    private static readonly TimeSpan s_warningDelay = TimeSpan.FromSeconds(8);

    protected override async Task<Finding> ExamineAsync(VerificationContext context)
    {
        var report = await ProtectionReport.ReadAsync(context, context.Deployment.Nodes, read => read.Warnings.IsEmpty, s_warningDelay);
        var readings = report.Readings;
        var loading = readings.Where(r => r.State == MonitorState.Loading).Select(r => $"{r.Node.Name} is still loading its data [loading]");
        var summary = $"{Count(readings.Count(r => r.State == MonitorState.Armed), "monitor loop")} armed on {Count(readings.Count, "node")}";
        string[] warnings = [.. report.Warnings, .. DescribeWildcards(readings)];
        return new Finding([.. report.Problems.Select(problem => problem.Message), .. loading], summary)
        {
            Warning = warnings.Length == 0 ? null : string.Join("; ", warnings),
        };
    }

    // This is no warning of `status`, because it is a standing condition of the network, which the deployment cannot change.
    private static IEnumerable<string> DescribeWildcards(IEnumerable<MonitorReading> readings) =>
        from domain in readings.Select(reading => reading.WildcardDomain).OfType<string>().Distinct(StringComparer.Ordinal)
        select $"the pods' DNS search domain {domain} has a wildcard record, so an application that resolves the host names in the "
            + "outputs can reach another server, and without TLS sends its password there. The deployment's own pods are not affected. "
            + "See docs/how-to/kubernetes.md#wildcard-records [wildcard-dns]";
}
