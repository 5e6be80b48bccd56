using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace RedisInfra.Kubernetes.Tests;

/// <summary>A project directory and a namespace, deployed as a user would with <c>render</c> and <c>kubectl apply</c>.</summary>
internal sealed partial class TestDeployment : IAsyncDisposable
{
    private readonly HashSet<string> _loadedImages = [];
    private string[] _jobs = [];
    private JsonNode? _formPodSpec;
    private string? _observer;

    private TestDeployment(TestNamespace ns)
    {
        Namespace = ns;
        Project = new("", "test") { DestroysOnDispose = false, CommandPrefix = ["env", .. ns.Cluster.Environment.Select(v => $"{v.Key}={v.Value}")] };
    }

    public TestNamespace Namespace { get; }

    /// <summary>Its stack is named <c>test</c>, and its commands get the cluster's kubeconfig.</summary>
    public TestProject Project { get; }

    /// <summary>Creates the directory and the namespace, and deploys nothing.</summary>
    public static async Task<TestDeployment> CreateAsync(TestCluster? cluster = null) => new(await TestNamespace.CreateAsync(cluster));

    public static async Task<TestDeployment> UpAsync(string stack, TestCluster? cluster = null)
    {
        var deployment = await CreateAsync(cluster);
        try
        {
            await deployment.DeployAsync(stack);
            return deployment;
        }
        catch
        {
            await deployment.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs the CLI.</summary>
    public Task<ProcessResult> RunAsync(params string[] arguments) => Project.Run(arguments);

    /// <summary>Writes the stack file, with the namespace's name for <c>$NAMESPACE</c>.</summary>
    public void WriteStack(string stack) => Project.WriteStack(stack.Replace("$NAMESPACE", Namespace.Name, StringComparison.Ordinal));

    /// <summary>Renders into the project's directory <c>manifests</c>, and loads the test images that the stack names.</summary>
    public async Task<ProcessResult> RenderAsync(string stack, params string[] options)
    {
        WriteStack(stack);
        foreach (var image in TestImageName().Matches(stack).Select(match => match.Value).Where(_loadedImages.Add))
            await Namespace.Cluster.LoadImageAsync(image);
        return await RunAsync(["render", "--out", "manifests", .. options]);
    }

    /// <summary>Renders and applies a stack, and does not wait.</summary>
    public async Task ApplyAsync(string stack)
    {
        ChildProcess.AssertSucceeded(await RenderAsync(stack, "--with-secrets"), ["render"]);
        // Deleting the finished Jobs makes them run again even if the stack is unchanged.
        if (_jobs.Length > 0)
            await Namespace.KubectlAsync(
                "delete", "jobs", "--selector", "app.kubernetes.io/managed-by=redisinfra", "--field-selector", "status.successful=1");
        var applied = await Namespace.Cluster.KubectlAsync("apply", "--filename", Path.Combine(Project.Root, "manifests"), "--output", "name");
        _jobs = [.. applied.Split('\n').Where(name => name.StartsWith("job.batch/", StringComparison.Ordinal)).Select(name => name.Split('/')[1])];
        if (Array.Find(_jobs, job => job.Contains("-form-", StringComparison.Ordinal)) is { } form)
        {
            var formJob = (await Namespace.GetAsync("jobs", form))!;
            _formPodSpec = formJob["spec"]!["template"]!["spec"]!.DeepClone();
            _observer = null;
        }
    }

    /// <summary>Applies a stack and waits for its pods and Jobs. Returns the Jobs' logs.</summary>
    public async Task<string> DeployAsync(string stack)
    {
        await ApplyAsync(stack);
        await Namespace.UntilRolledOutAsync();
        return await UntilJobsSucceedAsync();
    }

    /// <summary>Asserts that applying the rendered directory again would change nothing.</summary>
    public async Task AssertNoDiffAsync(params string[] options)
    {
        var diff = await Namespace.Cluster.TryKubectlAsync(["diff", "--filename", Path.Combine(Project.Root, "manifests"), .. options]);
        Assert.True(diff.ExitCode == 0, diff.ToString());
    }

    /// <summary>Waits for the Jobs that were applied last, and returns their logs.</summary>
    public async Task<string> UntilJobsSucceedAsync()
    {
        var (succeeded, log) = await UntilJobsEndAsync();
        if (!succeeded)
            Assert.Fail($"a Job failed:\n{log}\n{await Namespace.DiagnoseAsync()}");
        return log;
    }

    public async Task<(bool Succeeded, string Log)> UntilJobsEndAsync()
    {
        var results = await Task.WhenAll(_jobs.Select(Namespace.UntilJobEndsAsync));
        return (Array.TrueForAll(results, result => result.Succeeded), string.Join('\n', results.Select(result => result.Log)));
    }

    /// <summary>Waits until all pods are ready and the form script finds nothing to do.</summary>
    public async Task UntilFormedAsync()
    {
        await Namespace.UntilRolledOutAsync();
        var observer = _observer ??= await StartObserverAsync();
        async Task<string> CheckAsync()
        {
            var check = await Namespace.ExecAsync(observer, "sh", "/opt/redis-node/node.sh", "formed");
            return check.ExitCode == 0 ? "formed" : check.ToString();
        }

        await Namespace.UntilAsync(CheckAsync, found => found == "formed");
    }

    /// <param name="node">The Kubernetes node that the client runs on. Default: any.</param>
    public Task<TestClient> StartClientAsync(string? node = null) => TestClient.StartAsync(Namespace, node: node);

    public async ValueTask DisposeAsync()
    {
        await Namespace.DisposeAsync();
        await Project.DisposeAsync();
    }

    [GeneratedRegex(@"redisinfra-test/[\w.-]+:[\w.-]+", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex TestImageName();

    /// <summary>Starts an idle pod with the form Job's files. Each change gets a new one, because the kubelet updates mounted files late.</summary>
    private async Task<string> StartObserverAsync()
    {
        var name = $"observer-{Guid.NewGuid():N}"[..15];
        var spec = _formPodSpec!.DeepClone();
        spec["containers"]![0]!["command"] = new JsonArray("sleep", "infinity");
        spec["terminationGracePeriodSeconds"] = 0;
        var pod = new JsonObject { ["apiVersion"] = "v1", ["kind"] = "Pod", ["metadata"] = new JsonObject { ["name"] = name }, ["spec"] = spec };
        await Namespace.ApplyAsync(pod.ToJsonString());
        return name;
    }
}
