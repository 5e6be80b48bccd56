using System.Globalization;

namespace RedisInfra.NodeScripts.Tests.Support;

/// <summary>A deployment of real servers in a temporary directory, laid out as on a platform. Disposing it kills the nodes and deletes the files.</summary>
internal sealed class Lab : IDisposable, IAsyncDisposable
{
    /// <summary>How long a bootstrap may make no progress.</summary>
    public const int FormSeconds = 180;

    private readonly string _root = Directory.CreateTempSubdirectory("redisinfra lab-").FullName;
    private readonly string _failover;
    private readonly string _shell;
    private readonly List<Node> _everyNode = [];
    private bool? _fastFailover;

    private Lab(string failover, string shell, bool auth) => (_failover, _shell, Auth) = (failover, shell, auth);

    public bool Auth { get; }

    /// <summary>The planned persistence mode.</summary>
    public string PersistenceMode { get; private set; } = "aof";

    /// <summary>As in the product, the default is off if the nodes elect their primary and keep an AOF.</summary>
    public bool FastFailover => _fastFailover ?? !(HasElections && KeepsAof);

    /// <summary>Whether the first node takes its role back by itself. By default it does not, as behind a primary Service, so that a test sees its fault's result.</summary>
    public bool FailsBack { get; private set; }

    public int NodeTimeoutMilliseconds { get; private set; } = 2000;

    public List<Node> Nodes { get; } = [];

    public List<Node> Sentinels { get; } = [];

    public Node First => Nodes[0];

    public IEnumerable<Node> AllNodes => [.. Nodes, .. Sentinels];

    public string DeploymentHome => Path.Combine(_root, "deployment");

    /// <summary>Equal for deployments whose plans differ only in their ports and directories.</summary>
    public string Kind =>
        $"{(_failover, Nodes.Count, Sentinels.Count, _shell, Auth, PersistenceMode, FastFailover, FailsBack, NodeTimeoutMilliseconds)}";

    private bool HasElections => _failover is "sentinel" or "cluster";

    private bool KeepsAof => PersistenceMode is "aof" or "both";

    public static Lab Standalone() => Create("none", 1, 0);

    public static Lab Manual(int nodes = 3, string shell = "sh") => Create("manual", nodes, 0, shell);

    public static Lab Sentinel(int nodes = 3, string shell = "sh", bool auth = true, int sentinels = 3) =>
        Create("sentinel", nodes, sentinels, shell, auth);

    public static Lab Cluster(int shards = 3, string shell = "sh") => Create("cluster", 2 * shards, 0, shell);

    /// <summary>Creates a deployment with replicas for a failover mode: manual, sentinel or cluster.</summary>
    public static Lab Of(string failover, string shell = "sh") => failover switch
    {
        "manual" => Manual(shell: shell),
        "sentinel" => Sentinel(shell: shell),
        _ => Cluster(shell: shell),
    };

    /// <summary>Creates the smallest deployment for any failover mode.</summary>
    public static Lab Small(string failover) => failover switch
    {
        "none" => Standalone(),
        "manual" => Manual(nodes: 2),
        "sentinel" => Sentinel(nodes: 2),
        _ => Cluster(),
    };

    /// <summary>Writes a persistence mode to the configuration files without applying it.</summary>
    public Lab WithPersistence(string mode)
    {
        PersistenceMode = mode;
        WriteConfiguration();
        return this;
    }

    /// <summary>Lets a replica replace a killed primary at once, as <c>failover.fast: true</c> does.</summary>
    public Lab WithFastFailover()
    {
        _fastFailover = true;
        WriteConfiguration();
        return this;
    }

    /// <summary>Makes a killed primary keep its role for the detection time, as one on a lost host does.</summary>
    public Lab WithoutFastFailover()
    {
        _fastFailover = false;
        WriteConfiguration();
        return this;
    }

    /// <summary>Plans no primary Service, as on <c>local</c> and Docker.</summary>
    public Lab WithFailback()
    {
        FailsBack = true;
        WriteConfiguration();
        return this;
    }

    /// <summary>Gives a cluster Redis' default node timeout, so that a busy machine causes no failover.</summary>
    public Lab WithLongNodeTimeout()
    {
        NodeTimeoutMilliseconds = 15_000;
        WriteConfiguration();
        return this;
    }

    /// <summary>Starts the servers and bootstraps the deployment.</summary>
    public async Task<Lab> Up()
    {
        try
        {
            if (Sentinels.Count > 0)
                await StartNodesThenSentinels();
            else
                Nodes.ForEach(node => node.Start(isBootstrap: true));
            await Form();
            // Cluster nodes learn about replicas up to a second later. A primary that is killed earlier would not remember its replica.
            await Eventually.Equal(expected: true, () => _failover is not "cluster" || Nodes.Where(n => n.Role is "master").All(KnowsItsReplica), story: Logs);
            return this;
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public void Start()
    {
        foreach (var node in AllNodes)
            node.Start();
    }

    public async Task Form()
    {
        var (exitCode, output) = await NodeScript.Run(DeploymentHome, ["form"], shell: _shell);
        Assert.True(exitCode == 0, output + Logs());
    }

    /// <summary>Waits until there is one primary and all other nodes have their replication link up.</summary>
    public Task WaitForReplication() => Eventually.Equal((1, Nodes.Count - 1), () => (Nodes.Count(n => n.Role is "master"), Nodes.Count(n => n.Info("master_link_status") is "up")), story: Logs);

    /// <summary>Sets the detection time of the running sentinels and data nodes, until the next <c>form</c>.</summary>
    public void SetDetectionTime(int milliseconds)
    {
        var time = milliseconds.ToString(CultureInfo.InvariantCulture);
        foreach (var sentinel in Sentinels)
            sentinel.Ask("SENTINEL", "SET", "mymaster", "down-after-milliseconds", time);
        foreach (var node in Nodes)
            node.Ask("CONFIG", "SET", "cluster-node-timeout", time);
    }

    public Task<(int ExitCode, string Output)> Formed() => NodeScript.Run(DeploymentHome, ["formed"], shell: _shell);

    /// <summary>Adds data nodes to the plan without starting them.</summary>
    public IReadOnlyList<Node> Grow(int nodes)
    {
        var added = Enumerable.Range(0, nodes).Select(_ => NewNode("node", Nodes.Count, Ports.NextNode(), Nodes)).ToList();
        WriteConfiguration();
        return added;
    }

    /// <summary>Removes the last data nodes from the plan without stopping them.</summary>
    public IReadOnlyList<Node> Shrink(int nodes) => Drop(Nodes, nodes);

    /// <summary>Removes the last sentinels from the plan without stopping them.</summary>
    public IReadOnlyList<Node> ShrinkSentinels(int sentinels) => Drop(Sentinels, sentinels);

    /// <summary>Assigns new ports to nodes, which take effect at their next start.</summary>
    public void Move(params Node[] nodes)
    {
        foreach (var node in nodes)
            node.Port = Ports.NextNode();
        WriteConfiguration();
    }

    /// <summary>Returns the deployment's primary, or the primary of a cluster's first shard.</summary>
    public Node Primary() => FirstShard.Single(node => node.Role is "master");

    /// <summary>Each shard's nodes, with the planned primary first.</summary>
    public IEnumerable<Node[]> Shards => Nodes.Chunk(_failover is "cluster" ? 2 : Nodes.Count);

    public IEnumerable<Node> FirstShard => Shards.First();

    /// <summary>
    /// Writes keys to the primaries that own their slots, and waits until they are replicated and in the AOF files. During an fsync, a
    /// server buffers further writes for up to two seconds.
    /// </summary>
    public void Write(int keys)
    {
        var connections = Nodes.Where(node => node.Role is not null).ToDictionary(node => node.Address, node => node.Connect());
        var leaders = Nodes.Where(node => node.Role is "master").Select(node => node.Address).ToList();
        foreach (var key in Enumerable.Range(0, keys))
        {
            string[] command = ["SET", string.Create(CultureInfo.InvariantCulture, $"key-{key}"), "value"];
            var reply = connections[leaders[0]].Send(command);
            if (reply.StartsWith("-MOVED", StringComparison.Ordinal))
                reply = connections[reply.Split(' ')[2]].Send(command);
            Assert.Equal("OK", reply);
        }
        foreach (var leader in leaders)
            connections[leader].Send("WAIT", "1", connections.Count == 1 ? "1" : "5000");
        foreach (var connection in connections.Values)
            connection.Dispose();
        SpinWait.SpinUntil(() => Nodes.All(node => node.Info("aof_buffer_length") is null or "0"), TimeSpan.FromSeconds(10));
    }

    /// <summary>Kills the nodes together and restarts them, with all of their files or with none.</summary>
    public static void Crash(IReadOnlyCollection<Node> nodes, bool filesStay)
    {
        foreach (var node in nodes)
            node.Kill();
        foreach (var node in nodes)
        {
            if (!filesStay)
                node.LoseEverything();
            node.Start();
        }
    }

    /// <summary>Returns the total number of keys on the primaries.</summary>
    public int Count() => Nodes.Where(node => node.Role is "master")
        .Sum(node => int.Parse(node.Ask("DBSIZE")!, CultureInfo.InvariantCulture));

    public string Logs() => string.Concat(AllNodes.Select(node => node.LogFile)
        .Where(File.Exists).SelectMany(File.ReadLines).Where(line => line.Contains(": ", StringComparison.Ordinal)).Select(line => "\n" + line));

    public void Dispose()
    {
        foreach (var node in _everyNode)
            node.Kill();
        // A node's background scripts may write files until they notice that the server has exited.
        for (var tries = 50; Directory.Exists(_root); tries--)
        {
            try
            {
                Directory.Delete(_root, recursive: true);
            }
            catch (IOException) when (tries > 0)
            {
                Thread.Sleep(100);
            }
        }
    }

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>
    /// A new sentinel waits for the primary and its replicas, and <c>form</c> waits for the sentinels. Waiting here is
    /// cheaper, because the scripts start several processes for each request. FirstStartTests starts all nodes at once.
    /// </summary>
    private async Task StartNodesThenSentinels()
    {
        Nodes.ForEach(node => node.Start());
        await Eventually.Equal(expected: true, () => Nodes.TrueForAll(IsPrimaryOrInSync), FormSeconds, Logs);
        Sentinels.ForEach(sentinel => sentinel.Start());
        await Eventually.Equal(expected: true, () => Sentinels.TrueForAll(KnowsTheOtherSentinels), FormSeconds, Logs);
    }

    private static bool IsPrimaryOrInSync(Node node) =>
        node.Ask("ROLE")?.Split('\n') is ["master", ..] or ["slave", _, _, "connected", ..];

    private bool KnowsTheOtherSentinels(Node sentinel) =>
        sentinel.Info("master0")?.Split(',').Contains($"sentinels={Sentinels.Count}") ?? false;

    private static bool KnowsItsReplica(Node primary) =>
        primary.Ask("CLUSTER", "NODES")!.Contains($"slave {primary.Ask("CLUSTER", "MYID")}", StringComparison.Ordinal);

    private static Lab Create(string failover, int nodes, int sentinels, string shell = "sh", bool auth = true)
    {
        var lab = new Lab(failover, shell, auth);
        foreach (var i in Enumerable.Range(0, nodes))
            lab.NewNode("node", i, Ports.NextNode(), lab.Nodes);
        foreach (var i in Enumerable.Range(0, sentinels))
            lab.NewNode("sentinel", i, Ports.NextSentinel(), lab.Sentinels);
        lab.WriteConfiguration();
        return lab;
    }

    private Node NewNode(string kind, int index, int port, List<Node> group)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"{kind}-{index}");
        var node = new Node(name, port, Path.Combine(_root, name), _shell);
        group.Add(node);
        _everyNode.Add(node);
        return node;
    }

    private List<Node> Drop(List<Node> group, int last)
    {
        var removed = group[^last..];
        group.RemoveRange(group.Count - last, last);
        WriteConfiguration();
        return removed;
    }

    private void WriteConfiguration()
    {
        foreach (var node in Nodes)
            HomeWriter.WriteNode(node, _failover, this);
        foreach (var sentinel in Sentinels)
            HomeWriter.WriteSentinel(sentinel, this);
        HomeWriter.WriteDeployment(this, _failover);
    }
}
