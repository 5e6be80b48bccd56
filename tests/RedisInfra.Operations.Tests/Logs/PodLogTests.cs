using RedisInfra.Topology;

namespace RedisInfra.Operations.Tests;

/// <summary>Reading a pod's log together with that of its previous container.</summary>
public sealed class PodLogTests
{
    private const string Running = """ "state": { "running": {} } """;
    private const string Waiting = """ "state": { "waiting": { "reason": "CrashLoopBackOff" } } """;
    private const string Killed = """ "lastState": { "terminated": { "reason": "OOMKilled", "exitCode": 137, "finishedAt": "2027-01-01T09:00:01Z" } } """;
    private const string Start = "8:C 01 Jan 2027 09:00:00.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo";

    [Theory]
    [InlineData(Running, "current")]
    [InlineData($"{Running}, {Killed}", "previous container ... old ... OOMKilled ... 137 ... current")]
    [InlineData($"{Waiting}, {Killed}", "previous container ... current ... OOMKilled ... 137")]
    public async Task The_log_of_an_exited_container_is_marked_and_read_once(string status, string expected)
    {
        var log = await ReadAsync(status, previous: "old", current: "current");

        MessageAssert.Contains(expected, string.Join(' ', log.OrderBy(line => line.At).Select(line => line.Text)));
        Assert.Single(log, line => line.Text == "current");
        Assert.Equal(expected.Contains("old", StringComparison.Ordinal), log.Exists(line => line.Text == "old"));
    }

    [Theory]
    [InlineData(Running)]
    [InlineData(Waiting)]
    public async Task An_OOM_kill_is_the_cause_of_one_restart(string state)
    {
        var node = new RunningNode { Name = "data-node-0", Kind = NodeKind.Data, Role = NodeRole.Primary, Host = "h", Port = 1 };

        var restart = Assert.Single(EventAnalyzer.Analyze([(node, await ReadAsync($"{state}, {Killed}", Start, Start))]));

        Assert.Equal((LifecycleEventKind.Restarted, EventCause.OomKill), (restart.Kind, restart.Cause));
    }

    private static async Task<List<LogLine>> ReadAsync(string status, string previous, string current)
    {
        var pod = $$"""
            {
              "metadata": { "name": "data-node-0" },
              "status": { "phase": "Running", "containerStatuses": [{ "name": "redis", "restartCount": 1, {{status}} }] }
            }
            """;
        using var server = new StubApiServer(200, pod)
        {
            PreviousPodLog = $"2027-01-01T09:00:01.500000000Z {previous}\n",
            PodLog = $"2027-01-01T09:00:05.000000000Z {current}\n",
        };
        var access = new KubernetesAccess(KubernetesCluster.FromText(server.Kubeconfig(), context: null), "shop", "data");
        var log = new List<LogLine>();
        await new PodLog(access.Pods, "data-node-0", lines: 10, log.Add).ReadAsync(follow: false, CancellationToken.None);
        Assert.Contains(server.Received, line => line.Contains("timestamps=true", StringComparison.Ordinal));
        return log;
    }
}
