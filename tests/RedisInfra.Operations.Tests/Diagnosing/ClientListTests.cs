using RedisInfra.Verification;

namespace RedisInfra.Operations.Tests;

public sealed class ClientListTests
{
    [Fact]
    public void Numbered_connections_of_one_client_are_one_group()
    {
        string[] lines =
        [
            Line("pool-1", "default", "N", idle: 90),
            Line("pool-2", "default", "N", idle: 1),
            Line("pool-3", "default", "P", idle: 90),
            Line("", "replication", "S", idle: 0),
            Line("redisinfra-monitor:4:armed", "operator", "N", idle: 0),
        ];

        var group = Assert.Single(ClientList.Parse("node-0", string.Join('\n', lines), ClientOrigins.None));

        Assert.Equivalent(new ClientGroup("node-0", "pool-*", "default", "[fd00::7]", 3) { Idle = 1, BufferBytes = 30, Command = "GET" }, group);
    }

    [Fact]
    public void A_pool_does_not_hide_the_one_other_connection_of_its_group()
    {
        var group = Assert.Single(ClientList.Parse("node-0", "id=1 cmd=get\nid=2 cmd=get\nid=3 cmd=monitor omem=900", ClientOrigins.None));

        Assert.Equal(("GET", "MONITOR", true), (group.Command, group.CommandOfLargestBuffer, group.LastSent("MONITOR")));
    }

    [Theory]
    [InlineData("multi=90 tot-cmds=3", 90)]
    [InlineData("multi=90 tot-cmds=700", 0)]
    [InlineData("multi=-1 tot-cmds=3", 0)]
    public void A_transaction_is_stuck_only_if_the_same_one_is_still_open(string later, int stuck) =>
        Assert.Equal(stuck, ClientList.Parse("node-0", $"id=1 {later}", ClientOrigins.None, "id=1 multi=50 tot-cmds=3")[0].StuckCommands);

    private static string Line(string name, string user, string flags, int idle) =>
        $"id=7 addr=[fd00::7]:51234 laddr=[fd00::1]:6379 name={name} idle={idle} flags={flags} qbuf=0 omem=10 cmd=get user={user}";
}
