using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A Sentinel election in which no candidate gets a majority.</summary>
public sealed class SplitVoteTests
{
    [RedisFact(Effort.Thorough)]
    public async Task Two_sentinels_that_voted_for_themselves_elect_a_leader_without_waiting_for_the_failover_timeout()
    {
        using var lab = await Lab.Sentinel(nodes: 2).WithoutFastFailover().Up();
        var voters = lab.Sentinels[..2];
        // Force a split vote: each of the two sentinels decides alone that the primary is down, and cannot hear the other until it has voted.
        foreach (var sentinel in voters)
        {
            Assert.Equal("OK", sentinel.Ask("SENTINEL", "SET", "mymaster", "quorum", "1", "failover-timeout", "600000"));
            Assert.Equal("OK", sentinel.Ask("SENTINEL", "DEBUG", "publish-period", "600000", "election-timeout", "600000"));
            Assert.Equal("OK", sentinel.Ask("ACL", "SETUSER", "replication", "-sentinel"));
        }

        lab.Sentinels[2].Kill();
        lab.First.Kill();
        await Eventually.Equal(true, () => voters.TrueForAll(s => s.HasLogged("+vote-for-leader")), story: lab.Logs);
        foreach (var sentinel in voters)
        {
            sentinel.Ask("ACL", "SETUSER", "replication", "+sentinel");
            sentinel.Ask("SENTINEL", "DEBUG", "publish-period", "2000");
        }

        await Eventually.Equal("master", () => lab.Nodes[1].Role, story: lab.Logs);
        Assert.Single(voters, s => s.HasLogged("[split-vote]"));
        await Eventually.Equal(true, () => voters.TrueForAll(s => s.Ask("SENTINEL", "MASTER", "mymaster")!.Contains("failover-timeout\n600000", StringComparison.Ordinal)));
    }
}
