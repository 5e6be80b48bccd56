using System.Collections.Immutable;
using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>Node b was promoted, and the logs show no cause.</summary>
public sealed class LostPrimaryBlameTests
{
    private const string NodeDown = "its Kubernetes node k1 is not ready";

    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch.AddYears(50);

    private static readonly LifecycleEvent s_promotion = new(s_now, "b", LifecycleEventKind.Promoted, EventCause.Unknown, "no line");

    private static readonly RunningDeployment s_deployment = new()
    {
        Name = "shop",
        Topology = "sentinel",
        Platform = "kubernetes",
        Shape = new() { Failover = FailoverMode.Sentinel, Primaries = 1, ReplicasPerPrimary = 2, Sentinels = 0 },
        Nodes = [NodeOf("a"), NodeOf("b"), NodeOf("c")],
    };

    [Theory]
    [InlineData("a", "node-not-ready", "", "", "a")]
    [InlineData("a", "no-answer", "", "", "a")]
    [InlineData("a c", "node-not-ready", "Connecting to MASTER c:6379", "Replica a:6379 asks for synchronization", "c")]
    [InlineData("a c", "node-not-ready", "", "", null)]
    [InlineData("a", "maxclients", "", "", null)]
    [InlineData("a", "node-not-ready", "Connecting to MASTER c:6379", "", null)]
    [InlineData("a", "node-not-ready", "Connecting to MASTER a:6379", "Replica a:6379 asks for synchronization", null)]
    public void Only_a_previous_primary_that_has_not_returned_is_the_cause(string down, string code, string before, string after, string? blamed)
    {
        ImmutableArray<StatusProblem> problems = [.. down.Split(' ').Select(node => new StatusProblem(NodeDown, code).On(node))];

        var promotion = Assert.Single(LostPrimaryBlame.Apply(s_deployment, [s_promotion], HistoryOf(before, after), problems));

        Assert.Equal((blamed is null ? EventCause.Unknown : EventCause.PrimaryLost, blamed), (promotion.Cause, promotion.Replaced));
    }

    [Fact]
    public void The_failover_is_an_effect_of_the_node_that_is_down_and_an_earlier_one_is_not()
    {
        ImmutableArray<StatusProblem> problems = [new StatusProblem(NodeDown, "node-not-ready").On("a"), new("a is silent", "no-answer", "a")];
        var earlier = s_promotion with { At = s_now.AddDays(-2), Node = "c" };
        var evidence = new DeploymentEvidence
        {
            Status = new() { Name = "shop", Topology = "sentinel", Nodes = [new() { Name = "a" }], CodedProblems = problems },
            Events = LostPrimaryBlame.Apply(s_deployment, [earlier, s_promotion], HistoryOf("", ""), problems),
        };

        var finding = Assert.Single(DiagnosisReport.Of("prod", s_now, [evidence]).Findings);

        Assert.Equal((earlier, "node-not-ready"), (evidence.Events[0], finding.Code));
        MessageAssert.Contains($"{NodeDown} ... [failed-over]", string.Join('\n', finding.Evidence));
    }

    private static EventHistory HistoryOf(string before, string after) => new([], [])
    {
        Logs = ImmutableDictionary<string, ImmutableArray<LogEntry>>.Empty.Add(
            "b", [new(s_now.AddMinutes(-1), 'S', before, Exit: null), new(s_now.AddMinutes(1), 'M', after, Exit: null)]),
    };

    private static RunningNode NodeOf(string name) => new() { Name = name, Kind = NodeKind.Data, Role = NodeRole.Replica, Host = name, Port = 6379 };
}
