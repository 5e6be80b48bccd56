using System.Collections.Immutable;
using RedisInfra.Topology;
using static RedisInfra.Verification.Tests.ServiceSamples;

namespace RedisInfra.Verification.Tests;

/// <summary>Tests the checks of a managed service, whose nodes are hidden.</summary>
[Runs(Needs.Linux)] // its doubles are shell commands
public sealed class ServiceTests
{
    private readonly JumpingTime _time = new();

    [Fact]
    public async Task The_management_plane_must_report_the_planned_state()
    {
        var passed = await CheckAsync(Service(Good));
        Assert.Equal(VerificationStatus.Passed, passed.Status);
        Assert.Equal("database.resourceState Running, sku.name Balanced_B1", passed.Detail);

        var more = await CheckAsync(Service(Good + "; echo '{\"redundancyMode\": \"ZR\"}'"));
        Assert.Equal("database.resourceState Running, sku.name Balanced_B1, redundancyMode ZR", more.Detail);

        var failed = await CheckAsync(Service("echo '{\"sku.name\": \"Balanced_B0\"}'"));
        Assert.Equal(VerificationStatus.Failed, failed.Status);
        MessageAssert.Verify("database.resourceState ... Running ... sku.name ... Balanced_B0 ... Balanced_B1", failed.Detail);
    }

    [Theory]
    [InlineData("echo 'sign in first' >&2; exit 1", "sign in first ... [service-query-failed]")]
    [InlineData("echo not-json", "[service-answer-invalid]")]
    [InlineData("echo '[1]'", "[service-answer-invalid]")]
    public async Task A_failed_or_invalid_state_query_fails_the_service_check(string show, string facts)
    {
        var result = await CheckAsync(Service(show));
        Assert.Equal(VerificationStatus.Failed, result.Status);
        MessageAssert.Contains(facts, result.Detail);
    }

    [Fact]
    public async Task A_state_observed_during_the_update_is_not_queried_again()
    {
        var service = Service("exit 9");
        Assert.Equal(VerificationStatus.Passed, (await CheckAsync(service with { Service = service.Service! with { Observed = Expected } })).Status);
        Assert.DoesNotContain("observed", service.ToJson(), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task A_private_endpoint_out_of_reach_isnt_tried_and_never_passes()
    {
        var results = await AllAsync(Service(Good, isPrivate: true), new FakeNodes().Lose("d"));
        Assert.Equal(["service", "ping", "password", "read-write"], results.Select(r => r.Name));
        Assert.Equal(VerificationStatus.Passed, results[0].Status);
        Assert.All(results.Skip(1), r =>
        {
            Assert.Equal(VerificationStatus.NotApplicable, r.Status);
            Assert.Contains("[private-endpoint]", r.Detail, StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task A_public_endpoint_out_of_reach_fails()
    {
        var results = await AllAsync(Service(Good), new FakeNodes().Lose("d"));
        Assert.All(results.Skip(1).Take(2), r => Assert.Equal(VerificationStatus.Failed, r.Status));
    }

    [Fact]
    public async Task Without_a_token_only_the_password_check_tests_the_endpoint()
    {
        var results = await AllAsync(WithoutKeys(), Endpoint());

        Assert.Equal([VerificationStatus.NotApplicable, VerificationStatus.Passed, VerificationStatus.NotApplicable], results.Skip(1).Select(r => r.Status));
        MessageAssert.Contains("[entra-token-unavailable]", results[1].Detail);
    }

    [Fact]
    public async Task A_token_that_the_endpoint_refuses_fails()
    {
        var results = await AllAsync(WithoutKeys() with { User = "identity", Password = "token" }, Endpoint().Refuse("d PING", "WRONGPASS invalid username-password pair"));

        Assert.Equal(("ping", VerificationStatus.Failed), (results[1].Name, results[1].Status));
    }

    [Theory]
    [InlineData(true, "-ERR max number of clients reached", "[endpoint-error]")]
    [InlineData(false, "-LOADING Redis is loading the dataset in memory", "[endpoint-error]")]
    [InlineData(false, "+PONG", "[no-password-required]")]
    public async Task An_unauthenticated_PING_must_be_refused_with_an_authentication_error(bool hasKeys, string reply, string code)
    {
        var results = await AllAsync(hasKeys ? Service(Good, isPrivate: true) : WithoutKeys(), Endpoint().Answer("d stranger PING", reply));

        Assert.Equal(VerificationStatus.Failed, results[2].Status);
        MessageAssert.Contains($"{reply} ... {code}", results[2].Detail);
    }

    [Fact]
    public async Task A_reachable_private_endpoint_passes_every_check()
    {
        var results = await AllAsync(Service(Good, isPrivate: true), Endpoint());
        Assert.All(results, r => Assert.Equal((r.Name, VerificationStatus.Passed), (r.Name, r.Status)));
        Assert.Equal("password", results[2].Name);
    }

    private static RunningDeployment WithoutKeys()
    {
        var service = Service(Good, isPrivate: true);
        return service with { Password = null, Service = service.Service! with { NeedsToken = true } };
    }

    private async Task<CheckResult> CheckAsync(RunningDeployment deployment) =>
        (await new CheckRun(Deployments.Context(deployment, new FakeNodes(), null), _time)
            .RunAsync([new ServiceStateCheck(TimeProvider.System)], TimeSpan.FromSeconds(1), CancellationToken.None))[0];

    private static Task<ImmutableArray<CheckResult>> AllAsync(RunningDeployment deployment, FakeNodes nodes) =>
        new ServiceChecks(Deployments.Context(deployment, nodes, new FakeClient()), TimeProvider.System)
            .RunAsync(TimeSpan.FromMilliseconds(200), CancellationToken.None);
}
