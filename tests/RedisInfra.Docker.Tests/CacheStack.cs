namespace RedisInfra.Docker.Tests;

/// <summary>A stack with one deployment, <c>cache</c>, that holds 1000 keys. A test changes the properties and runs the CLI again.</summary>
internal sealed class CacheStack(string topology) : DockerStack
{
    public const string Standalone = "{ kind: standalone }";
    public const string Replication = "{ kind: replication, replicas: 1 }";
    public const string Sentinel = "{ kind: sentinel, replicas: 1, sentinels: 3 }";

    private const string Fill = "EVAL \"for i = 1, 1000 do redis.call('SET', i, i) end\" 0";

    private string? _written;

    /// <summary>Further settings of the deployment, as entries of a YAML flow mapping.</summary>
    public string Settings { get; set; } = "";

    public string Image { get; set; } = TestImage.Name;

    /// <summary>Default: the first reserved subnet.</summary>
    public string? Subnet { get; set; }

    public string? Ipv6Subnet { get; set; }

    /// <summary>The nodes that hold the keys.</summary>
    public string[] DataNodes => topology == Standalone ? ["cache-node-0"] : ["cache-node-0", "cache-node-1"];

    public static Task<CacheStack> DeployAsync(string topology, string settings = "", string? image = null) =>
        SetUpAsync(new CacheStack(topology) { Settings = settings, Image = image ?? TestImage.Name }, async cache =>
        {
            await cache.Up();
            cache.Ask(cache.DataNodes[0], Fill);
            await Poll.UntilAsync(30, () => Task.FromResult(cache.Ask(cache.DataNodes[^1], "DBSIZE")), keys => keys == "1000");
        });

    public Task<ProcessResult> Run(params string[] arguments) => SyncStackFile().Run(arguments);

    public Task Succeeds(params string[] arguments) => SyncStackFile().Succeeds(arguments);

    public Task Up() => SyncStackFile().Up();

    /// <summary>Runs an <c>up</c> that must fail before it stops any data node, and returns what it printed.</summary>
    public async Task<string> RefusedUp()
    {
        var running = StartedAt(DataNodes);
        var refused = await Run("up", "--skip-drills");
        Assert.True(refused.ExitCode == 1, refused.ToString());
        Assert.Equal(running, StartedAt(DataNodes));
        return refused.Output + refused.Error;
    }

    public string Ask(string node, string command, int port = 6379) => Redis(node, [command], port)[^1];

    public void AssertHasAllKeys(int port = 6379) => Assert.All(DataNodes, node => Assert.Equal("1000", Ask(node, "DBSIZE", port)));

    /// <summary>Starts a failover without waiting for its end. A sentinel refuses until it has heard from a replica.</summary>
    public Task StartFailoverAsync() => Poll.UntilAsync(
        30,
        () => Task.FromResult(string.Concat(Redis("cache-sentinel-0", ["SENTINEL FAILOVER mymaster"], 26379))),
        reply => reply == "OK");

    /// <summary>Kills a node and runs a script on its volume, from another container.</summary>
    public void Damage(string node, string script)
    {
        Kill(node);
        DockerDaemon.Do("run", "--rm", "--network", "none", "--volumes-from", Container(node), "--entrypoint", "sh", Image, "-c", script);
    }

    /// <summary>Writes the stack file if a property has changed. Otherwise the file keeps what commands such as <c>rotate</c> added to it.</summary>
    public TestProject SyncStackFile()
    {
        var ipv6 = Ipv6Subnet is null ? "" : $", ipv6Subnet: \"{Ipv6Subnet}\"";
        var stack = $$"""
            config:
              redisinfra:defaults:
                platform: { kind: docker, image: "{{Image}}", subnet: "{{Subnet ?? Reservation.Subnet(0)}}"{{ipv6}} }
                memory: { limit: 128Mi }
              redisinfra:deployments:
                cache: { topology: {{topology}}, {{Settings}} }
            """;
        if (stack != _written)
        {
            _written = stack;
            Project.WriteStack(stack);
        }

        return Project;
    }
}
