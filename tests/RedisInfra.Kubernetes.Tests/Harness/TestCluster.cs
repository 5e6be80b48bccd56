using System.Diagnostics;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A handle on a cluster from tests/cluster/cluster.sh. The script starts the cluster for its first user and stops it after its last.</summary>
internal sealed class TestCluster : IAsyncDisposable
{
    private const string NameVariable = "REDISINFRA_TEST_CLUSTER";

    /// <summary>The running <c>cluster.sh use</c>, which keeps the cluster up until its input is closed.</summary>
    private readonly Process _keepAlive;

    /// <summary>The variables that select a cluster for cluster.sh. Empty for the shared cluster.</summary>
    private readonly Dictionary<string, string> _selection;

    private TestCluster(Process keepAlive, Dictionary<string, string> selection, string kubeconfig)
    {
        (_keepAlive, _selection, Kubeconfig, Api) = (keepAlive, selection, kubeconfig, new(kubeconfig));
        Environment = new Dictionary<string, string>
        {
            ["KUBECONFIG"] = kubeconfig,
            ["KUBECACHEDIR"] = InStateDirectory("kubectl-cache"),
            ["PATH"] = $"{InStateDirectory("bin")}:{System.Environment.GetEnvironmentVariable("PATH")}",
        };
    }

    public static IReadOnlyList<string> Nodes { get; } = ["node-1", "node-2", "node-3"];

    public string Kubeconfig { get; }

    /// <summary>The variables that point a child process at this cluster and its kubectl.</summary>
    public IReadOnlyDictionary<string, string> Environment { get; }

    public ClusterApi Api { get; }

    /// <summary>Whether one test has this cluster to itself.</summary>
    public bool IsOwn => _selection.ContainsKey(NameVariable);

    /// <summary>Joins the cluster that all tests share.</summary>
    public static Task<TestCluster> JoinAsync() => UseAsync([]);

    /// <summary>Starts a new cluster for a test that cordons, drains or stops nodes, or that needs IPv6.</summary>
    /// <param name="fourthNode">Whether to add <c>node-4</c> in the zone of <c>node-1</c>.</param>
    public static Task<TestCluster> StartOwnAsync(bool ipv6 = false, bool fourthNode = false) => UseAsync(new()
    {
        [NameVariable] = $"own-{Guid.NewGuid():N}"[..12],
        ["REDISINFRA_TEST_CLUSTER_IPV6"] = ipv6 ? "true" : "",
        ["REDISINFRA_TEST_CLUSTER_FOURTH_NODE"] = fourthNode ? "true" : "",
    });

    public Task<ProcessResult> TryKubectlAsync(params string[] arguments) => TryKubectlAsync(arguments, "");

    public Task<ProcessResult> TryKubectlAsync(IEnumerable<string> arguments, string input) =>
        ChildProcess.RunAsync([InStateDirectory("bin/kubectl"), .. arguments], Environment, input);

    /// <summary>Fails the test unless kubectl succeeds, and returns its output.</summary>
    public async Task<string> KubectlAsync(params string[] arguments) => ChildProcess.AssertSucceeded(await TryKubectlAsync(arguments), arguments);

    /// <summary>Starts a program at the API server's address, which both the pods and this machine reach.</summary>
    public Process StartBesideApiServer(params string[] command) =>
        ChildProcess.Start(["nsenter", "--net", "--target", File.ReadAllText(InStateDirectory("control-plane.pid")).Trim(), .. command]);

    public Task LoadImageAsync(string image) => ScriptAsync("load", image);

    /// <summary>Stops a Kubernetes node abruptly, as a power failure would.</summary>
    public Task StopNodeAsync(string node)
    {
        Assert.True(IsOwn, $"Other tests use this cluster. Get one from {nameof(StartOwnAsync)} to stop a node.");
        return ScriptAsync("stop-node", node);
    }

    /// <summary>Sends a signal to CoreDNS. After <c>STOP</c>, lookups time out.</summary>
    public Task SignalDnsAsync(string signal)
    {
        Assert.True(IsOwn, $"Other tests use this cluster. Get one from {nameof(StartOwnAsync)} to pause DNS.");
        return ScriptAsync("signal-dns", signal);
    }

    public Task StartNodeAsync(string node) => ScriptAsync("start-node", node);

    /// <summary>Runs a command of cluster.sh.</summary>
    public async Task ScriptAsync(params string[] arguments) =>
        ChildProcess.AssertSucceeded(await ChildProcess.RunAsync(["sh", Script(), .. arguments], _selection), arguments);

    public async ValueTask DisposeAsync()
    {
        if (IsOwn)
            await ScriptAsync("down");
        _keepAlive.StandardInput.Close();
        _keepAlive.Dispose();
        Api.Dispose();
    }

    private static async Task<TestCluster> UseAsync(Dictionary<string, string> selection)
    {
        // In a session of its own, the script outlives a killed test run and ends the cluster.
        var keepAlive = ChildProcess.Start(["setsid", "sh", Script(), "use"], selection);
        var error = keepAlive.StandardError.ReadToEndAsync();
        var kubeconfig = await keepAlive.StandardOutput.ReadLineAsync();
        if (kubeconfig is null)
            throw new InvalidOperationException($"the test cluster did not start:\n{await error}");
        return new(keepAlive, selection, kubeconfig);
    }

    private static string Script() => Repository.Path("tests/cluster/cluster.sh");

    private string InStateDirectory(string path) => Path.Combine(Path.GetDirectoryName(Kubeconfig)!, path);
}
