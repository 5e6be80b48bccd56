using RedisInfra.Topology;

namespace RedisInfra.Components.Tests;

/// <summary>Tests the connection details that a deployment outputs for clients and for verification.</summary>
[Runs(Needs.Linux)] // it deploys to the local platform
public sealed class ClientViewTests
{
    public static TheoryData<RedisTopology, string, string, string> Views { get; } = new()
    {
        {
            new StandaloneTopology(), "127.0.0.1:6379,password=p#ssword-of-16-chars,abortConnect=false",
            "redis://default:p%23ssword-of-16-chars@127.0.0.1:6379",
            "REDIS_HOST REDIS_PASSWORD REDIS_PORT REDIS_TLS REDIS_URL"
        },
        {
            new ReplicationTopology { Replicas = 1 },
            "127.0.0.1:6390,127.0.0.1:6391,password=p#ssword-of-16-chars,abortConnect=false,syncTimeout=1000,configCheckSeconds=1",
            "redis://default:p%23ssword-of-16-chars@127.0.0.1:6390",
            "REDIS_ADDRS REDIS_HOST REDIS_PASSWORD REDIS_PORT REDIS_TLS REDIS_URL"
        },
        {
            new SentinelTopology(),
            "127.0.0.1:26379,127.0.0.1:26380,127.0.0.1:26381,serviceName=mymaster,password=p#ssword-of-16-chars,abortConnect=false,syncTimeout=1000,configCheckSeconds=1",
            "redis://default:p%23ssword-of-16-chars@127.0.0.1:6380",
            "REDIS_HOST REDIS_PASSWORD REDIS_PORT REDIS_TLS REDIS_URL SENTINEL_ADDRS SENTINEL_MASTER_NAME"
        },
    };

    [Theory]
    [MemberData(nameof(Views))]
    public async Task Connection_outputs_have_the_formats_that_clients_expect(
        RedisTopology topology, string connection, string uri, string variables)
    {
        var redis = (await Deployed.Of(topology, password: "p#ssword-of-16-chars")).Redis;
        Assert.Equal(connection, await Deployed.Value(redis.ConnectionString));
        Assert.Equal(connection, (await Deployed.Value(redis.Running)).ConnectionString); // what drills connect with
        Assert.Equal(uri, await Deployed.Value(redis.Uri));
        var environment = await Deployed.Value(redis.Environment);
        Assert.Equal(variables, string.Join(' ', environment.Keys.Order(StringComparer.Ordinal)));
        Assert.Equal(uri, environment["REDIS_URL"]);
    }

    [Fact]
    public async Task The_running_deployment_names_its_stack()
    {
        var redis = (await Deployed.Of(new StandaloneTopology())).Redis;

        Assert.NotNull(redis.Resolved.Platform.Stack);
        Assert.Equal(redis.Resolved.Platform.Stack, (await Deployed.Value(redis.Running)).Stack);
    }

    [Fact]
    public async Task Verification_gets_the_nodes_controls_and_expected_configuration()
    {
        var running = await Deployed.Value((await Deployed.Of(new ClusterTopology())).Redis.Running);
        Assert.Equal(6, running.Nodes.Length);
        Assert.Equal("secret-of-orders-password", running.Password);
        Assert.Equal("secret-of-orders-operator-password", running.OperatorPassword);
        Assert.All(running.Nodes, n =>
        {
            Assert.Equal("noeviction", n.Configuration["maxmemory-policy"]);
            Assert.DoesNotContain("min-replicas-to-write", n.Configuration.Keys); // its value depends on the node's role
            Assert.Equal($"sh '/nodes/stack/orders/bin/local.sh' crash '/nodes/stack/orders/{n.Name}'", n.Control!.Crash);
        });
    }
}
