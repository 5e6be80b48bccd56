using RedisInfra.Topology;
using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

/// <summary>To which replicas a manual failover offers the role, and when it refuses.</summary>
public sealed class FailoverStepTests
{
    private const string Keys = "db0:keys=5,expires=0";
    private const string Orphan = "role:slave master_replid:a master_link_down_since_seconds:40";
    private const string Restarted = "role:slave master_replid:b master_link_down_since_seconds:-1 slave_repl_offset:1";

    private static readonly Dictionary<string, string> s_replies = new(StringComparer.Ordinal)
    {
        ["primary"] = "role:master",
        ["linked"] = "role:slave master_link_status:up",
        ["fresh"] = $"{Orphan} slave_repl_offset:200 {Keys}",
        ["stale"] = $"{Orphan} slave_repl_offset:100 {Keys}",
        ["flushed"] = $"{Orphan} slave_repl_offset:300",
        ["restarted"] = $"{Restarted} {Keys}",
        ["empty"] = Restarted,
        ["loading"] = $"{Restarted} loading:1",
    };

    [Theory]
    [InlineData("silent stale fresh", null, "node-1 node-2", true)]
    [InlineData("silent fresh fresh", 2, "node-2", true)]
    [InlineData("silent empty flushed", null, "node-2", true)]
    [InlineData("silent restarted silent", null, "node-1", true)]
    [InlineData("silent empty", 1, "node-1", true)]
    [InlineData("linked primary", 0, "node-0", false)]
    [InlineData("primary linked", null, null, null)]
    [InlineData("primary linked", 0, null, null)]
    public void The_role_is_offered_to_the_replicas_that_have_data(string nodes, int? wanted, string? candidates, bool? isForced)
    {
        var step = Decide(nodes, wanted);
        var names = step is null ? null : string.Join(' ', step.Nodes.Select(node => node.Name));
        Assert.Equal((candidates, isForced), (names, step?.IsForced));
    }

    [Theory]
    [InlineData("replica-behind", "node-1", true)]
    [InlineData("primary-running", "node-0", false)]
    public async Task The_next_replica_is_asked_only_if_the_first_is_behind(string refusal, string last, bool isPromoted)
    {
        string[] scripts = [$"echo '[no-answer]' >&2; echo '[{refusal}]' >&2; exit 1", "true", "false"];
        var replicas = scripts
            .Select((script, index) => ReadingOf("fresh", index).Node with { Control = new() { Crash = "", Restart = "", Failover = script } })
            .ToList();

        var (node, failure) = await ForcedPromotion.RunAsync(replicas, new ShellCommands(TimeProvider.System), TimeSpan.FromMinutes(1), default);

        Assert.Equal((last, isPromoted), (node.Name, failure is null));
    }

    [Theory]
    [InlineData("silent stale loading", null, "replica-behind")]
    [InlineData("busy fresh", null, "peer-overloaded")]
    [InlineData("silent empty", null, "no-candidate")]
    [InlineData("silent silent", null, "no-candidate")]
    [InlineData("silent fresh", 0, "no-candidate")]
    [InlineData("stale primary", 0, "no-candidate")]
    [InlineData("primary linked", 1, "primary-running")]
    public void A_promotion_that_loses_reachable_data_or_cannot_work_is_refused(string nodes, int? wanted, string code) =>
        Assert.Equal(code, Assert.Throws<CommandException>(() => Decide(nodes, wanted)).Code);

    [Fact]
    public void A_silent_primary_that_runs_or_that_other_nodes_reach_is_not_replaced()
    {
        var primary = ReadingOf("silent", 0).Node;
        string? RefusalFor(SilentPrimary silent) => Assert.Throws<CommandException>(() => Decide("silent linked", wanted: null, silent)).Code;

        Assert.Equal("primary-running", RefusalFor(new() { Confirmed = primary, Witnesses = ["node-1"] }));
        Assert.Equal("peer-overloaded", RefusalFor(new() { Refusing = primary }));
    }

    private static FailoverStep? Decide(string nodes, int? wanted, SilentPrimary? silent = null)
    {
        var members = nodes.Split(' ').Select(ReadingOf).ToList();
        var shape = new ExpectedShape { Failover = FailoverMode.Manual, Primaries = 1, ReplicasPerPrimary = members.Count - 1 };
        var shard = new ShardState(members, members.Find(member => member.Replication is { IsPrimary: true })) { Silent = silent ?? new() };
        return FailoverStep.Decide(shape, shard, wanted is { } index ? members[index].Node : null);
    }

    private static NodeReading ReadingOf(string state, int index)
    {
        var role = index == 0 ? NodeRole.Primary : NodeRole.Replica;
        var node = new RunningNode { Name = $"node-{index}", Kind = NodeKind.Data, Role = role, Host = "127.0.0.1", Port = 1 };
        return s_replies.TryGetValue(state, out var reply)
            ? new(node, InfoReply.Parse(reply.Replace(" ", "\r\n", StringComparison.Ordinal)), Failure: null)
            : new(node, Info: null, new RedisNodeException(node.Name, state, refused: state == "busy"));
    }
}
