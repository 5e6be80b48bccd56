using System.Collections.Immutable;
using RedisInfra.Cli.Rendering;
using RedisInfra.Operations;
using RedisInfra.Topology;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>The connection code that <c>redisinfra outputs --library</c> prints.</summary>
public sealed class LibraryTextTests
{
    public static TheoryData<string> Libraries { get; } = [.. ClientLibrary.Names];

    [Theory]
    [MemberData(nameof(Libraries))]
    public void The_code_reads_exactly_the_variables_that_the_deployment_needs(string library)
    {
        RedisTopology[] topologies = [new StandaloneTopology(), new SentinelTopology(), new ClusterTopology(), new ClusterTopology { ReplicasPerShard = 0 }];
        var deployments =
            from topology in topologies
            where library is not ("celery" or "rq") || topology is not ClusterTopology
            from hasPassword in (bool[])[true, false]
            from hasTls in (bool[])[true, false]
            select Deployment(topology) with { Password = hasPassword ? "the-password" : null, Tls = hasTls };

        Assert.All(deployments, deployment =>
        {
            var code = LibraryText.Code(ClientLibrary.Find(library)!, deployment, "shop");
            bool Has(string text) => code.Contains(text, StringComparison.Ordinal);

            Assert.Equal(deployment.Password is not null, Has("REDIS_PASSWORD"));
            Assert.Equal(deployment.Tls, Has("REDIS_CA"));
            Assert.Equal(deployment.SentinelMaster is not null, Has("SENTINEL_ADDRS"));
            Assert.Equal(deployment.Shape is { Slots: > 0, ReplicasPerPrimary: > 0 }, Has("REDIS_ADDRS"));
            Assert.Equal(deployment.Shape.ReplicasPerPrimary == 0, Has("REDIS_HOST"));
            Assert.False(Has("the-password") || Has("@USER@") || Has("REDIS_CLIENT_CERT"), code);
            Assert.Equal(code.Count(c => c is '(' or '{' or '['), code.Count(c => c is ')' or '}' or ']'));
        });
    }

    [Theory]
    [InlineData(false, "redis.example.com", "REDIS_SEED", true)]
    [InlineData(true, "192.0.2.1", "REDIS_ADDRS", true)]
    [InlineData(true, "redis.example.com", "REDIS_ADDRS", false)]
    public void Redisson_checks_a_clusters_host_names_wherever_it_can(bool isExternal, string host, string variable, bool checksNames)
    {
        var addresses = ImmutableSortedDictionary<string, NodeAddress>.Empty.Add("node", new(host, 30000));
        var cluster = Deployment(new ClusterTopology()) with { Tls = true, External = new(addresses, MustBeReachable: false) };

        var code = LibraryText.Code(ClientLibrary.Find("redisson")!, cluster, "shop", isExternal);

        var seeds = Assert.Single(code.Split('\n'), line => line.Contains("addNodeAddress", StringComparison.Ordinal));
        Assert.Equal(variable, seeds.Split('"')[1]);
        Assert.Equal(checksNames, !code.Contains("CA_ONLY", StringComparison.Ordinal));
    }

    [Fact]
    public void The_code_logs_in_although_only_an_existing_Secret_has_the_password()
    {
        var deployment = Deployment(new StandaloneTopology()) with { OperatorPassword = "the-operators" };

        Assert.Contains("REDIS_PASSWORD", LibraryText.Code(ClientLibrary.Find("ioredis")!, deployment, "shop"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_deployment_to_which_the_code_could_not_connect_is_refused()
    {
        static string RefusalOf(string library, RunningDeployment deployment) =>
            Assert.Throws<CommandException>(() => LibraryText.Code(ClientLibrary.Find(library)!, deployment, "default")).Message;

        var cluster = Deployment(new ClusterTopology());
        MessageAssert.Contains("--library celery: ... `cluster` ... [library-not-supported]", RefusalOf("celery", cluster));
        MessageAssert.Contains("--library rq: ... `cluster` ... [library-not-supported]", RefusalOf("rq", cluster));
        MessageAssert.Contains("IP address ... [library-not-supported]", RefusalOf("jedis", cluster with { Service = new() }));
        MessageAssert.Contains("token ... [library-not-supported]", RefusalOf("jedis", cluster with { Service = new() { NeedsToken = true } }));
    }

    private static RunningDeployment Deployment(RedisTopology topology) => new()
    {
        Name = "cache",
        Topology = topology.Kind,
        Platform = "local",
        Shape = topology.Shape(new RedisSettings()),
        SentinelMaster = topology is SentinelTopology ? "mymaster" : null,
        Nodes = [],
    };
}
