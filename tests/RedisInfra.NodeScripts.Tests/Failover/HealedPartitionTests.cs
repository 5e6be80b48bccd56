using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>After a partition, new connections work at once, while TCP still waits to retransmit on the old ones.</summary>
public sealed class HealedPartitionTests
{
    [Fact, Runs(Tier.Ci, Needs.Redis, Needs.Root, Needs.Isolation, "iptables")]
    public async Task A_replica_replaces_its_stalled_link_when_the_primary_refuses_writes_without_it()
    {
        using var lab = await Lab.Manual().Up();
        var primary = lab.First;
        await Eventually.Equal("2", () => primary.Info("min_slaves_good_slaves"), story: lab.Logs);
        var fullSyncs = primary.Info("sync_full");
        // Redis itself would give up the links after a minute.
        lab.Nodes.ForEach(node => Assert.Equal("OK", node.Ask("CONFIG", "SET", "repl-timeout", "3600")));

        var fields = $"{primary.Ask("CLIENT", "LIST", "TYPE", "replica")}".Split(' ');
        foreach (var address in fields.Where(field => field.StartsWith("addr=", StringComparison.Ordinal)))
            await DropPacketsAsync(port: address.Split(':')[^1]);
        Assert.Equal("OK", primary.Ask("SET", "order", "placed"));

        await Eventually.Equal(true, () => lab.Nodes[1..].Exists(node => node.Ask("GET", "order") == "placed"), story: lab.Logs);
        await Eventually.Equal("OK", () => primary.Ask("SET", "order", "paid"), story: lab.Logs);
        Assert.Equal(fullSyncs, primary.Info("sync_full"));
    }

    private static async Task DropPacketsAsync(string port)
    {
        foreach (var direction in new[] { "--sport", "--dport" })
        {
            string[] command = ["iptables", "-A", "INPUT", "-p", "tcp", direction, port, "-j", "DROP"];
            ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(command), command);
        }
    }
}
