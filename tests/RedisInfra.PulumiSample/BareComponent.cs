using Pulumi;
using Pulumi.Command.Local;
using Pulumi.Utilities;
using RedisInfra.Components;
using RedisInfra.Topology;

namespace RedisInfra.PulumiSample;

/// <summary>A user's own program with one <see cref="Redis"/>. The stack's configuration chooses the arguments that tests change.</summary>
internal static class BareComponent
{
    public static IDictionary<string, object?> Define()
    {
        var config = new Config();
        if (config.GetBoolean("removed") == true)
            return new Dictionary<string, object?>();
        if (config.GetBoolean("timesOut") == true)
            throw new TaskCanceledException("the vault timed out");
        var options = new ComponentResourceOptions { Protect = config.GetBoolean("protect") };
        if (config.Get("parent") is { } type)
            options.Parent = new ComponentResource($"sample:index:{type}", "first", new() { Protect = config.GetBoolean("protectParent") });
        if (config.Get("alias") is { } previousName)
            options.Aliases.Add(new Alias { Name = previousName });
        if (config.GetBoolean("wasAtRoot") == true)
            options.Aliases.Add(new Alias { NoParent = true });
        var redis = new Redis(config.Get("name") ?? "cache", ArgsOf(config, config.GetInt32("port") ?? 12100), options);
        if (config.GetBoolean("twin") == true)
            _ = new Redis("cache", ArgsOf(config, 12300), new() { Parent = new ComponentResource("sample:index:Twin", "second") });
        if (config.Get("other") is { } settings)
            _ = new Redis("other", ArgsOf(new(settings), new Config(settings).GetInt32("port") ?? 12400));
        if (config.Get("unrelated") is { } command)
            _ = new Command("unrelated", new() { Create = command });
        AddDependents(redis, config);
        if (config.GetBoolean("blocks") == true && Task.WaitAny([OutputUtilities.GetValueAsync(redis.Uri)], TimeSpan.FromSeconds(29)) < 0)
            Console.WriteLine("still blocked");
        return new Dictionary<string, object?>();
    }

    /// <summary>Adds a command that depends on the component, and one that only uses an output.</summary>
    public static void AddDependents(Redis redis, Config config)
    {
        if (config.Get("application") is { } dependent)
            _ = new Command("application", new() { Create = dependent }, new() { DependsOn = { redis } });
        if (config.Get("consumer") is { } consumer)
            _ = new Command("consumer", new() { Create = consumer, Environment = { ["PORT"] = redis.Variables["REDIS_PORT"] } });
    }

    private static RedisArgs ArgsOf(Config config, int port)
    {
        var production = config.GetBoolean("production");
        var isProduction = production is true;
        var (platform, directives) = (new LocalPlatform(), new RedisSettings().Directives);
        return new()
        {
            Topology = config.Get("topology") switch
            {
                "cluster" => new ClusterTopology { ReplicasPerShard = 0 },
                "replication" => new ReplicationTopology { Replicas = 1 },
                _ => new StandaloneTopology(),
            },
            Platform = config.Get("platform") switch
            {
                "kubernetes" => new KubernetesPlatform { DrillPods = config.GetBoolean("drillPods") ?? false },
                "docker" => new DockerPlatform { Image = Output.CreateSecret(config.Require("image")), Subnet = "10.128.0.0/11" },
                _ => platform with { Directory = config.Get("directory") ?? platform.Directory },
            },
            Settings = new()
            {
                Tls = new() { Enabled = config.GetBoolean("tls") ?? false, Because = isProduction ? "loopback only" : null },
                Auth = new() { Password = config.Get("password") is { } password ? Output.CreateSecret(password) : null },
                Monitoring = new() { Enabled = isProduction },
                Waivers = isProduction ? new() { Backup = "a test" } : null,
                Networking = new() { Port = port },
                Directives = config.GetInt32("databases") is { } databases ? directives.Entries.Add("databases", databases) : directives.Entries,
                Verification = new() { Drills = config.GetBoolean("drill") == true ? [DrillKind.Restart] : [] },
            },
            Production = production,
            Advise = config.GetBoolean("advise") ?? true,
            Confirm = config.Get("confirm"),
            Verify = config.GetBoolean("verify") ?? true,
        };
    }
}
