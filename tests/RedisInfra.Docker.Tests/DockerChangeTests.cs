using System.Net;
using System.Net.Sockets;
using static RedisInfra.Docker.Tests.ChangedStack;

namespace RedisInfra.Docker.Tests;

/// <summary>Changes of a deployment of containers, and damage to it: what holds on the local platform holds here.</summary>
[Collection("real servers")]
public sealed class DockerChangeTests
{
    [DockerFact(Effort.Ci)]
    public async Task Another_way_to_keep_data_loses_none_though_all_containers_were_killed()
    {
        await using var checkout = new Checkout(With("{ kind: replication, replicas: 1 }", "persistence: { mode: rdb }"), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        Assert.Equal("OK", Ask("cache-node-0", "SAVE"));
        foreach (var mode in new[] { "aof", "rdb", "both" })
        {
            Engine.Do("kill", "change-cache-node-0", "change-cache-node-1");
            checkout.WriteStack(With("{ kind: replication, replicas: 1 }", $"persistence: {{ mode: {mode} }}"));
            await checkout.Up();
            HaveAll("cache-node-0", "cache-node-1");
        }
    }

    [DockerFact(Effort.Ci)]
    public async Task Another_container_goes_on_with_what_the_last_one_held_though_nothing_is_kept_on_disk()
    {
        await using var checkout = new Checkout(With("{ kind: standalone }", "persistence: { mode: none }"), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        checkout.WriteStack(With("{ kind: standalone }", "persistence: { mode: none }\n      monitoring: { latency: 50ms }"));
        await checkout.Up();
        HaveAll("cache-node-0");
    }

    [DockerFact(Effort.Ci)]
    public async Task Another_port_and_other_addresses_lose_nothing_though_nothing_is_kept_on_disk()
    {
        const string Topology = "{ kind: sentinel, replicas: 1, sentinels: 3 }";
        const string None = "persistence: { mode: none }";
        const string Port = None + "\n      networking: { port: 6400 }";
        await using var checkout = new Checkout(With(Topology, None), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        Assert.Equal("OK", Ask("cache-sentinel-0", "SENTINEL FAILOVER mymaster", port: 26379));
        checkout.WriteStack(With(Topology, Port));
        await checkout.Up();
        HaveAll(6400, "cache-node-0", "cache-node-1");
        checkout.WriteStack(With(Topology, Port, $"{TestImage.Name}\", subnet: \"10.64.0.0/10"));
        await checkout.Up();
        HaveAll(6400, "cache-node-0", "cache-node-1");
    }

    [DockerFact(Effort.Ci)]
    public async Task Addresses_that_another_network_has_can_be_taken_back()
    {
        static string In(string subnet) => With("{ kind: replication, replicas: 1 }", "", $"{TestImage.Name}\", subnet: \"{subnet}");
        await using var checkout = new Checkout(In("10.64.1.0/24"), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        Engine.Do("network", "create", "--subnet", "10.64.2.0/24", "change-in-the-way");
        try
        {
            checkout.WriteStack(In("10.64.2.0/24"));
            Assert.Equal(1, (await checkout.Run("up", "--skip-drills")).ExitCode);
        }
        finally
        {
            Engine.Do("network", "rm", "change-in-the-way");
        }

        checkout.WriteStack(In("10.64.1.0/24"));
        await checkout.Up();
        HaveAll("cache-node-0", "cache-node-1");
    }

    [DockerFact(Effort.Ci)]
    public async Task Nodes_get_IPv6_addresses_beside_the_others_and_answer_there()
    {
        const string Topology = "{ kind: replication, replicas: 1 }";
        await using var checkout = new Checkout(With(Topology, ""), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        checkout.WriteStack(With(Topology, "", $"{TestImage.Name}\", ipv6Subnet: \"fd12:3456:789a::/48"));
        await checkout.Up();
        HaveAll("cache-node-0", "cache-node-1");
        foreach (var node in new[] { "change-cache-node-0", "change-cache-node-1" })
        {
            var address = Engine.Do("inspect", "--format", "{{range .NetworkSettings.Networks}}{{.GlobalIPv6Address}}{{end}}", node).Trim();
            Assert.StartsWith("fd12:3456:789a:", address, StringComparison.Ordinal);
            using var client = new TcpClient(AddressFamily.InterNetworkV6);
            await client.ConnectAsync(IPAddress.Parse(address), 6379);
            await client.GetStream().WriteAsync("PING\r\n"u8.ToArray());
            using var reader = new StreamReader(client.GetStream());
            Assert.StartsWith("-NOAUTH", await reader.ReadLineAsync(), StringComparison.Ordinal);
        }
    }

    [DockerFact(Effort.Ci)]
    public async Task Who_cannot_save_what_only_it_has_is_not_stopped()
    {
        await using var checkout = new Checkout(With("{ kind: standalone }", "persistence: { mode: rdb }"), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        Engine.Do("exec", "change-cache-node-0", "sh", "-c", "rm -f /data/dump.rdb; mkdir -p /data/dump.rdb/in-the-way");
        checkout.WriteStack(With("{ kind: standalone }", "persistence: { mode: rdb }\n      monitoring: { latency: 50ms }"));
        var refused = await checkout.Run("up", "--skip-drills");
        Assert.Equal(1, refused.ExitCode);
        Assert.Contains("cache-node-0: can't save", refused.Error, StringComparison.Ordinal);
        Assert.Equal(1, (await checkout.Run("restart")).ExitCode);
        Assert.Equal(1, (await checkout.Run("destroy", "--yes")).ExitCode);
        HaveAll("cache-node-0");

        Engine.Do("exec", "change-cache-node-0", "rm", "-r", "/data/dump.rdb");
        await checkout.Up();
        HaveAll("cache-node-0");
    }

    [DockerFact(Effort.Thorough)]
    public async Task Sentinels_go_and_passwords_and_encryption_come_and_go_whoever_leads()
    {
        await using var checkout = new Checkout(With("{ kind: sentinel, replicas: 1, sentinels: 5 }", ""), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        Assert.Equal("OK", Ask("cache-sentinel-0", "SENTINEL FAILOVER mymaster", port: 26379));
        foreach (var setting in new[] { "auth: { enabled: false }", "tls: { enabled: true }", "tls: { enabled: false }" })
        {
            checkout.WriteStack(With("{ kind: sentinel, replicas: 1, sentinels: 3 }", setting));
            await checkout.Up();
            HaveAll("cache-node-0", "cache-node-1");
        }
    }

    [DockerFact(Effort.Ci)]
    public async Task Passwords_and_certificates_are_changed_while_containers_run_on()
    {
        await using var checkout = new Checkout(With("{ kind: sentinel, replicas: 1, sentinels: 3 }", "tls: { enabled: true }"), Stack);
        await checkout.Up();
        Fills("cache-node-0");
        var running = StartedAt("cache-node-0", "cache-node-1");
        foreach (var what in new string[][] { [], ["--certificates"], [] })
            await checkout.Succeeds(["rotate", .. what]);
        Assert.Equal(running, StartedAt("cache-node-0", "cache-node-1"));
        HaveAll("cache-node-0", "cache-node-1");
    }

    [DockerFact(Effort.Thorough)]
    public async Task Shards_get_replicas_and_lose_them_and_a_damaged_one_takes_its_data_from_its_peer()
    {
        await using var checkout = new Checkout(With("{ kind: cluster, shards: 3, replicasPerShard: 1 }", ""), Stack);
        await checkout.Up();
        Fills("cache-shard-2-0");
        foreach (var replicas in new[] { 2, 1 })
        {
            checkout.WriteStack(With($"{{ kind: cluster, shards: 3, replicasPerShard: {replicas} }}", ""));
            await checkout.Up();
            HaveAll("cache-shard-2-0", "cache-shard-2-1");
        }

        Engine.Do("exec", "change-cache-shard-2-1", "sh", "-c",
            "for file in /data/appendonlydir/*.base.*; do dd if=/dev/zero of=\"$file\" bs=64 count=1 seek=1 conv=notrunc; done");
        Engine.Do("kill", "change-cache-shard-2-1");
        await checkout.Up();
        HaveAll("cache-shard-2-0", "cache-shard-2-1");
        Assert.NotEmpty(Engine.Do("exec", "change-cache-shard-2-1", "sh", "-c", "ls -d /data/damaged-*"));
    }
}
