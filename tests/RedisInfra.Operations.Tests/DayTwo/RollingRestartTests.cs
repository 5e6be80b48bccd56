using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>The cases in which <c>restart</c> fails at once instead of waiting for its timeout.</summary>
public sealed class RollingRestartTests
{
    private const string Full = "data-0: its volume is full [disk-full]";

    private static readonly RunningDeployment s_deployment = RunningDeployment.FromJson("""
        {
          "name": "data", "topology": "standalone", "platform": "docker", "shape": { "failover": "none", "primaries": 1, "replicasPerPrimary": 0 },
          "nodes": [{ "name": "data-0", "kind": "data", "role": "primary", "host": "127.0.0.1", "port": 6379, "control": { "crash": "", "restart": "" } }]
        }
        """);

    [Theory]
    [InlineData(false, "deployment-unhealthy")]
    [InlineData(true, "restart-failed")]
    public async Task A_node_with_a_full_volume_is_not_stopped(bool isRedundant, string code)
    {
        var problem = StatusProblem.OfMessage(Full, FullDisk.Code, "data-0");
        var status = new DeploymentStatus { Name = "data", Topology = "standalone", CodedProblems = [problem], ServiceProblems = isRedundant ? [Full] : [] };
        var readings = 0;
        Task<DeploymentStatus> ReadAsync(RunningDeployment _)
        {
            Assert.Equal(1, ++readings);
            return Task.FromResult(status);
        }

        var restart = new RollingRestart(s_deployment, ReadAsync, _ => Task.CompletedTask, "up", TimeProvider.System);
        var failure = await Assert.ThrowsAsync<CommandException>(
            () => restart.RunAsync(s_deployment.Nodes, node => Assert.Fail($"{node.Name} was stopped"), (_, _) => { }, CancellationToken.None));

        Assert.Equal(code, failure.Code);
        Assert.Contains(Full, failure.Message, StringComparison.Ordinal);
    }

    [Fact, Runs(Needs.Linux)]
    public async Task An_interrupted_restart_names_the_node_and_the_command_that_starts_it()
    {
        using var stop = new CancellationTokenSource();
        Task<DeploymentStatus> ReadAsync(RunningDeployment _) => Task.FromResult(new DeploymentStatus
        {
            Name = "data",
            Topology = "standalone",
            Nodes = [new() { Name = "data-0" }],
            Problems = stop.IsCancellationRequested ? ["data-0 is down"] : [],
        });

        var restart = new RollingRestart(s_deployment, ReadAsync, _ => Task.CompletedTask, "pulumi up", TimeProvider.System);
        var interrupted = await Assert.ThrowsAsync<InterruptedException>(() => restart.RunAsync(s_deployment.Nodes, _ => stop.Cancel(), (_, _) => { }, stop.Token));

        MessageAssert.Contains("data-0 ... pulumi up ... [interrupted]", interrupted.Message);
    }
}
