using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A demoted primary closes its clients' connections, because many clients look the primary up again only then.</summary>
public sealed class DemotionTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("manual")]
    [InlineData("sentinel")]
    public Task A_switchover_without_a_stop_closes_the_connections(string failover) =>
        shared.OnAsync(Lab.Of(failover), async lab =>
        {
            var old = lab.Primary();
            using var clients = new HeldClients(old);
            var (exitCode, output) = await NodeScript.Run(lab.DeploymentHome, ["handover", old.Address]);
            Assert.True(exitCode == 0, output);
            Assert.Equal("slave", old.Role);
            clients.AssertClosed();
        });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_failover_that_an_operator_requests_closes_the_connections() => shared.OnAsync(Lab.Sentinel(), async lab =>
    {
        var old = lab.Primary();
        using var clients = new HeldClients(old);
        await Eventually.Equal("OK", () => lab.Sentinels[0].Ask("SENTINEL", "FAILOVER", "mymaster"));
        await Eventually.Equal("slave", () => old.Role);
        clients.AssertClosed();
    });

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task The_loser_of_a_split_brain_closes_the_connections() => shared.OnAsync(Lab.Manual(nodes: 2), async lab =>
    {
        lab.Write(10);
        var loser = lab.Nodes[1];
        Assert.Equal("OK", loser.Ask("REPLICAOF", "NO", "ONE"));
        Assert.Equal("OK", lab.First.Ask("SET", "large", new string('x', 10_000)));
        using var clients = new HeldClients(loser);
        await lab.Form();
        Assert.Equal("slave", loser.Role);
        clients.AssertClosed();
    });

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_failback_closes_the_connections()
    {
        using var lab = await Lab.Manual(nodes: 2).WithFailback().Up();
        var interim = lab.Nodes[1];
        Assert.Equal(0, (await lab.First.Run("stop")).ExitCode);
        using var clients = new HeldClients(interim);
        lab.First.Start();
        var saved = string.Create(CultureInfo.InvariantCulture, $"replicaof 127.0.0.1 {lab.First.Port}");
        await Eventually.Equal(true, () => interim.Role is "slave" && File.ReadLines(Path.Combine(interim.DataDirectory, "redis.conf")).Contains(saved));
        clients.AssertClosed();
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public async Task A_replica_that_only_gets_another_primary_keeps_its_readers()
    {
        using var lab = await Lab.Manual().Up();
        using var reader = lab.Nodes[2].Connect("default");
        await NodeScript.Run(lab.DeploymentHome, ["handover", lab.First.Address]);
        Assert.Equal(lab.Nodes[1].Address, lab.Nodes[2].PrimaryAddress);
        Assert.Equal("PONG", reader.Send("PING"));
    }

    /// <summary>An idle client and a subscriber, which Redis counts as different types of client.</summary>
    private sealed class HeldClients : IDisposable
    {
        private readonly RespConnection _idle;
        private readonly RespConnection _subscriber;

        public HeldClients(Node node)
        {
            (_idle, _subscriber) = (node.Connect("default"), node.Connect("default"));
            Assert.Equal("PONG", _idle.Send("PING"));
            Assert.Equal("subscribe\nnews\n1", _subscriber.Send("SUBSCRIBE", "news"));
        }

        public void AssertClosed()
        {
            Assert.Throws<IOException>(() => _idle.Send("PING"));
            Assert.Throws<IOException>(() => _subscriber.Send("PING"));
        }

        public void Dispose()
        {
            _idle.Dispose();
            _subscriber.Dispose();
        }
    }
}
