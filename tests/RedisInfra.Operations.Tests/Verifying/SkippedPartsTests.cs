using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>Which skipped checks, drills and workloads fail <c>verify</c>.</summary>
public sealed class SkippedPartsTests
{
    private const VerificationStatus Skipped = VerificationStatus.NotApplicable;

    private static readonly DeploymentReport s_drilled = new() { Drills = [Crash(VerificationStatus.Passed, "")] };

    [Theory]
    [InlineData("private-endpoint")]
    [InlineData("entra-token-unavailable")]
    [InlineData("identity-not-assigned")]
    [InlineData("placement-unknown")]
    public void A_check_that_could_not_run_fails(string code) =>
        AssertNeeds(code, new() { Checks = [new("ping", Skipped, $"not from here [{code}]")] }, s_drilled);

    [Fact]
    public void A_step_that_passed_without_a_part_fails()
    {
        AssertNeeds("outputs-untested", new() { Checks = [new("outputs", VerificationStatus.Passed, "") { Warning = "forbidden [outputs-untested]" }] });
        AssertNeeds("clients-not-listed", new() { Drills = [s_drilled.Drills[0] with { Warnings = ["denied [clients-not-listed]"] }] });
        AssertNeeds("replay-inexact", new() { Drills = [s_drilled.Drills[0] with { Detail = "recovered. 2 keys may differ [replay-inexact]" }] });
    }

    [Theory]
    [InlineData("iptables refuses [not-permitted]", "not-permitted")]
    [InlineData("only a pod can read it [backups-in-claim]", "backups-in-claim")]
    [InlineData("a reason without a code", "unsupported-on-platform")]
    public void A_drill_that_could_not_run_fails_even_if_it_ran_elsewhere(string detail, string part) =>
        AssertNeeds(part, new() { Drills = [Crash(Skipped, detail)] }, s_drilled);

    [Fact]
    public void A_drill_with_nothing_to_test_fails_only_if_it_ran_nowhere()
    {
        var standalone = new DeploymentReport { Drills = [Crash(Skipped, "there is no replica [no-replica]")] };

        Assert.True(SkippedParts.AddTo(ReportOf(standalone, s_drilled), []).Passed);
        AssertNeeds("no-replica", standalone);
    }

    [Fact]
    public void A_workload_that_could_not_run_fails() =>
        AssertNeeds("unsupported-on-platform", new() { Workloads = [new() { Name = "lock", Status = Skipped, Detail = "" }] });

    [Fact]
    public void A_check_of_something_that_the_deployment_lacks_is_no_gap()
    {
        var report = ReportOf(new DeploymentReport { Checks = [new("cluster", Skipped, "not a cluster"), new("placement", Skipped, "[no-replica]")] });

        Assert.True(SkippedParts.AddTo(report, []).Passed);
    }

    private static void AssertNeeds(string part, DeploymentReport deployment, params DeploymentReport[] others)
    {
        var report = ReportOf([deployment, .. others]);
        var failure = Assert.Single(SkippedParts.AddTo(report, []).Deployments.Values.SelectMany(each => each.Failures));
        MessageAssert.Contains($"--leave-out {part} ... [verification-incomplete]", failure.Detail);
        Assert.Contains(part, SkippedParts.Names);
        Assert.True(SkippedParts.AddTo(report, [part]).Passed);
    }

    private static DrillResult Crash(VerificationStatus status, string detail) => new() { Name = "crash", Status = status, Detail = detail };

    private static VerificationReport ReportOf(params DeploymentReport[] deployments) =>
        new() { Deployments = new VerificationReport().Deployments.AddRange(deployments.Select((each, index) => KeyValuePair.Create($"d{index}", each))) };
}
