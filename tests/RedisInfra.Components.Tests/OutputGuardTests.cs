using Pulumi;
using Pulumi.Command.Local;
using Pulumi.Testing;
using Pulumi.Utilities;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>A refusal ends the program with one error, without the SDK's stack traces.</summary>
public sealed class OutputGuardTests
{
    [Fact]
    public async Task An_invalid_password_from_an_output_is_reported_once()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => Deployed.Of(new SentinelTopology(), password: "two words"));

        MessageAssert.Contains("orders.Settings.Auth.Password ... [invalid-password]", error.Message);
        Assert.DoesNotContain("Exception", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_that_blocks_on_a_refused_output_ends_with_the_refusal()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => Deployment.TestAsync(new RecordingMocks(), new TestOptions(), () =>
        {
            var refused = Output.Create(OutputGuard.RunAsync<string>(() => throw CommandException.Failed("refused")));
            OutputGuard.Wait(OutputUtilities.GetValueAsync(new Command("dependent", new() { Create = refused }).Urn));
        }));

        Assert.Equal("refused", error.Message);
    }

    [Fact]
    public async Task A_refusal_is_one_line_however_many_resources_and_stack_outputs_depend_on_it()
    {
        var mocks = new RecordingMocks();

        var error = await Assert.ThrowsAsync<RunException>(() => Deployment.TestAsync<TeamStack>(mocks, new() { IsPreview = false }));

        MessageAssert.Contains("api.access ... [team-access-missing]", Assert.Single(error.Message.Split('\n')));
        Assert.Empty(mocks.OfType("command:local:Command"));
    }

    [Fact]
    public async Task A_refusal_ends_the_program_while_other_resources_are_still_to_come()
    {
        var guard = new TaskCompletionSource<string>();
        var running = UpAsync(() =>
        {
            _ = new Command("slow", new() { Create = Output.Create(new TaskCompletionSource<string>().Task) });
            _ = new Command("dependent", new() { Create = Output.Create(OutputGuard.RunAsync(() => guard.Task)) });
        });

        guard.SetException(CommandException.Failed("refused"));

        Assert.Equal("refused", (await Assert.ThrowsAsync<RunException>(() => running)).Message);
    }

    [Fact]
    public async Task A_program_that_catches_a_refusal_still_fails()
    {
        var args = new RedisArgs { Topology = new ClusterTopology { Shards = 2 }, Platform = new LocalPlatform() };
        Exception? caught = null;

        var error = await Assert.ThrowsAsync<RunException>(() => UpAsync(() => caught = Record.Exception(() => new Redis("cache", args))));

        MessageAssert.Contains("cache.Topology.Shards: 2", error.Message);
        Assert.Equal(error.Message, caught!.Message);
    }

    [Fact]
    public async Task A_guard_that_times_out_fails_the_program_once()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => UpAsync(() =>
        {
            var guarded = Output.Create(OutputGuard.RunAsync<string>(() => throw new TaskCanceledException("the vault timed out")));
            _ = new Command("dependent", new() { Create = guarded });
        }));

        Assert.Contains("the vault timed out", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wait_for_what_a_failed_program_never_starts_ends_with_the_failure()
    {
        Task? waiting = null;

        await Assert.ThrowsAsync<RunException>(() => UpAsync(() =>
        {
            waiting = OutputGuard.WaitAsync(new TaskCompletionSource().Task);
            OutputGuard.Run<bool>(() => throw CommandException.Failed("refused"));
        }));

        Assert.Equal("refused", (await Assert.ThrowsAsync<RunException>(() => waiting!)).Message);
    }

    private static Task UpAsync(Action program) => Deployment.TestAsync(new RecordingMocks(), new() { IsPreview = false }, program);

    private sealed class TeamStack : Stack
    {
        public TeamStack()
        {
            Uri = new RedisTeamUser("api", new() { Access = "not an entry", UserName = "orders" }).Uri;
            _ = new Command("application", new() { Create = "true", Environment = { ["REDIS_URL"] = Uri } });
        }

        [Output("uri")]
        public Output<string> Uri { get; set; }
    }
}
