namespace RedisInfra.Operations.Tests;

public sealed class PodStartWatchTests : IDisposable
{
    private const string Creating = """{ "waiting": { "reason": "ContainerCreating" } }""";
    private const string BackOff = """{ "waiting": { "reason": "CrashLoopBackOff" } }""";

    private readonly List<string> _warnings = [];
    private readonly List<string> _notes = [];
    private readonly FakeTimeProvider _clock = new();
    private readonly StubApiServer _server = new(200) { Events = Events() };
    private readonly PodStartWatch _watch;

    public PodStartWatchTests() => _watch = WatchOf(_server);

    private bool HasStoppedJob =>
        _server.Received.Any(line => line.StartsWith("PATCH /apis/batch/v1/namespaces/redis/jobs/owner", StringComparison.Ordinal));

    [Theory]
    [InlineData("Job", "containerStatuses", true)]
    [InlineData("Job", "initContainerStatuses", true)]
    [InlineData("StatefulSet", "containerStatuses", false)]
    public async Task A_failed_pull_is_reported_once_with_the_registrys_answer(string owner, string containers, bool stopsJob)
    {
        _server.Body = Pods(Waiting("ImagePullBackOff"), owner: owner, containers: containers);
        _server.Events = Events(("Failed", "Failed to pull image: 401 Unauthorized"), ("Failed", "Error: ErrImagePull"));
        await CheckAsync();
        Assert.Empty(_warnings);

        await CheckAsync();
        Assert.False(HasStoppedJob);
        await CheckAsync(PodStartWatch.StopJobAfter);

        MessageAssert.Contains("verifier:1: ... 401 Unauthorized ... [image-not-pulled]", Assert.Single(_warnings));
        Assert.Equal(stopsJob, HasStoppedJob);
    }

    [Fact]
    public async Task A_slow_pull_and_a_passing_failure_stop_nothing()
    {
        _server.Events = Events(("FailedMount", "failed to sync configmap cache"), ("Pulling", "Pulling image"));
        foreach (var reason in new[] { "ErrImagePull", "ContainerCreating", "ContainerCreating" })
        {
            _server.Body = Pods(Waiting(reason));
            await CheckAsync(PodStartWatch.StopJobAfter);
        }

        Assert.Empty(_warnings);
        _server.Body = Pods(Waiting("ErrImagePull"));
        await CheckAsync(PodStartWatch.StopJobAfter);
        Assert.False(HasStoppedJob);
    }

    [Theory]
    [InlineData(BackOff, """{ "terminated": { "exitCode": 1, "message": "start\ncksum: not found\n" } }""", "cksum: not found")]
    [InlineData("""{ "waiting": { "reason": "CreateContainerConfigError", "message": "runs as root" } }""", "{}", "runs as root")]
    [InlineData(Creating, "{}", "non-existent secret key: ca.crt")]
    public async Task A_pod_that_cannot_start_is_named_once_with_its_cause(string state, string lastState, string cause)
    {
        _server.Body = Pods(state, lastState, "StatefulSet");
        _server.Events = Events(("FailedMount", "non-existent secret key: ca.crt"), ("FailedMount", "Unable to attach or mount volumes"));
        await CheckAsync();
        await CheckAsync();
        await CheckAsync();

        MessageAssert.Contains($"pod first ... {cause} ... [pod-not-starting]", Assert.Single(_warnings));
    }

    [Fact]
    public async Task A_pod_that_loads_its_data_is_only_a_note()
    {
        _server.Body = Pods("""{ "running": {} }""", """{ "terminated": { "exitCode": 137 } }""", "StatefulSet");
        _server.Events = Events(("Unhealthy", "Startup probe failed: the server is loading its data"));
        _server.PodLog = "Reading RDB base file\n";
        await CheckAsync();
        await CheckAsync();

        Assert.Empty(_warnings);
        MessageAssert.Contains("loading its data ... Reading RDB base file ... [pod-slow]", Assert.Single(_notes));
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(3, 0)] // the event is from an earlier update
    public async Task A_pod_that_the_API_server_refuses_is_reported_while_it_is_missing(int pods, int warnings)
    {
        // The stub gives this answer for the pods too, so it also has a phase that is not watched.
        _server.Body = $$"""
            { "items": [{ "metadata": { "uid": "1" }, "spec": { "replicas": 3 }, "status": { "replicas": {{pods}}, "phase": "Succeeded" } }] }
            """;
        _server.Events = """
            { "items": [{ "involvedObject": { "kind": "StatefulSet", "name": "cache-node", "uid": "1" }, "message": "exceeded quota" }] }
            """;
        await CheckAsync();
        await CheckAsync();

        Assert.Equal(warnings, _warnings.Count);
        Assert.All(_warnings, warning => MessageAssert.Contains("cache-node ... exceeded quota ... [pod-not-starting]", warning));
    }

    [Fact]
    public async Task A_watch_that_may_not_list_pods_says_so_once()
    {
        using var server = new StubApiServer(403);
        var watch = WatchOf(server);

        await watch.CheckAsync(CancellationToken.None);
        await watch.CheckAsync(CancellationToken.None);

        MessageAssert.Contains($"[{ClusterErrors.Forbidden}]", Assert.Single(_warnings));
    }

    public void Dispose() => _server.Dispose();

    private static string Waiting(string reason) => $$"""{ "waiting": { "reason": "{{reason}}" } }""";

    private static string Pods(string state, string lastState = "{}", string owner = "Job", string containers = "containerStatuses") => $$"""
        { "items": [{
          "metadata": { "name": "first", "uid": "7", "ownerReferences": [{ "apiVersion": "v1", "kind": "{{owner}}", "name": "owner", "uid": "1" }] },
          "spec": { "nodeName": "node-1" },
          "status": { "{{containers}}": [{
            "name": "main", "image": "verifier:1", "imageID": "", "ready": false, "restartCount": 0,
            "state": {{state}}, "lastState": {{lastState}} }] } }] }
        """;

    private static string Events(params (string Reason, string Message)[] events)
    {
        var items = events.Select(each =>
            $$"""{ "involvedObject": { "kind": "Pod", "uid": "7" }, "reason": "{{each.Reason}}", "message": "{{each.Message}}" }""");
        return $$"""{ "items": [{{string.Join(',', items)}}] }""";
    }

    private PodStartWatch WatchOf(StubApiServer server) =>
        new(new(KubernetesCluster.FromText(server.Kubeconfig(), "test"), "redis", "cache"), "a=b", _warnings.Add, _notes.Add, _clock);

    private async Task CheckAsync(TimeSpan? after = null)
    {
        _clock.Advance(after ?? PodStartWatch.ReportAfter);
        await _watch.CheckAsync(CancellationToken.None);
    }
}
