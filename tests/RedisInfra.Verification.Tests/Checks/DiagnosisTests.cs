namespace RedisInfra.Verification.Tests;

/// <summary>Finding the cause of a failure in a node's log.</summary>
public sealed class DiagnosisTests
{
    [Theory]
    [InlineData("")]
    [InlineData("01 Jan 2027 09:05:01.250 ")]
    [InlineData("01 Jan 2027 09:05:01 ")]
    public async Task The_last_message_of_a_waiting_pod_is_found_with_and_without_a_time(string time)
    {
        var failure = new RedisNodeException("d-0", "can't be reached", refused: false, new TunnelException("connection refused"));
        var gateway = new LogTunnel("d-0", $"{time}d-0: go back [data-too-new]\n");
        var deployment = Deployments.Standalone with { OperatorPassword = null, Gateway = gateway };
        var context = Deployments.Context(deployment, new FakeNodes().Answer("d-0", failure));

        var causes = await new Diagnosis(context, await NodeReading.OfAllAsync(context)).OfUnavailableNodesAsync();

        Assert.Contains(": go back [data-too-new]", Assert.Single(causes).Message, StringComparison.Ordinal);
    }
}
