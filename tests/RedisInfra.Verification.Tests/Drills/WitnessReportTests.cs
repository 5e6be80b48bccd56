using RedisInfra.Topology;

namespace RedisInfra.Verification.Tests;

/// <summary>Which findings about the applications and the probe fail a drill that has no budgets.</summary>
public sealed class WitnessReportTests
{
    [Fact]
    public void A_probe_that_stays_down_fails_the_drill()
    {
        var report = new WitnessReport { ProbeProblem = "it answered with status 503" };

        MessageAssert.Contains("503 ... [probe-failed]", Assert.Single(report.Problems(new DrillBudget())));
        Assert.Empty(report.Warnings(new DrillBudget()));
    }
}
