using Pulumi;
using Pulumi.Command.Local;
using Pulumi.Testing;
using Pulumi.Utilities;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>A guard that runs inside an output reports one error, without the SDK's stack traces.</summary>
public sealed class OutputGuardTests
{
    [Fact]
    public async Task An_invalid_password_from_an_output_is_reported_once()
    {
        var error = await Assert.ThrowsAsync<RunException>(() => Deployed.Of(new SentinelTopology(), password: "two words"));

        MessageAssert.Contains("orders.auth.password ... [invalid-password]", error.Message);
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
}
