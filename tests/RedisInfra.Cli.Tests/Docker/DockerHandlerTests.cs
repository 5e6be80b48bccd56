using RedisInfra.Docker.Tests;
using RedisInfra.Engine.Core;

namespace RedisInfra.Cli.Tests.Docker;

/// <summary>The embedded engine's Docker handlers, against a real Docker daemon.</summary>
[Runs(Needs.Linux)]
public sealed class DockerHandlerTests : IDisposable
{
    private readonly DockerRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task A_new_container_runs_and_a_second_up_changes_nothing()
    {
        Assert.Empty((await _rig.UpAsync()).Failures);
        Assert.Equal("text", DockerRig.RunDocker("exec", _rig.Container, "cat", "/uploaded"));
        Assert.All((await _rig.UpAsync()).Done, done => Assert.Equal(OperationKind.Same, done.Kind));
    }

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task A_changed_label_replaces_the_container_and_a_changed_limit_doesnt()
    {
        await _rig.UpAsync();
        var before = Id();
        Assert.Equal(1, (await _rig.UpAsync(memory: 96)).Count(OperationKind.Update));
        Assert.Equal(before, Id());
        Assert.Equal("100663296", DockerRig.RunDocker("inspect", "--format", "{{.HostConfig.Memory}}", _rig.Container));

        Assert.Equal(1, (await _rig.UpAsync(memory: 96, label: "two")).Count(OperationKind.Replace));
        Assert.NotEqual(before, Id());
        Assert.Equal(2, Starts());
    }

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task A_killed_paused_changed_or_removed_container_is_repaired()
    {
        await _rig.UpAsync();
        string[][] faults = [["kill"], ["pause"], ["update", "--memory=32m", "--memory-swap=32m"], ["rm", "--force"]];
        foreach (var fault in faults)
        {
            DockerRig.RunDocker([.. fault, _rig.Container]);
            Assert.Equal(1, (await _rig.UpAsync()).Count(OperationKind.Repair));
            Assert.Equal("running 67108864", DockerRig.RunDocker("inspect", "--format", "{{.State.Status}} {{.HostConfig.Memory}}", _rig.Container));
        }
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task A_limit_change_also_repairs_a_container_that_is_not_running()
    {
        await _rig.UpAsync();
        foreach (var (index, fault) in (new[] { "stop", "pause", "rm --force" }).Index())
        {
            var memory = 96 + index;
            DockerRig.RunDocker([.. fault.Split(' '), _rig.Container]);
            Assert.Empty((await _rig.UpAsync(memory: memory)).Failures);
            Assert.Equal($"running {memory << 20}", DockerRig.RunDocker("inspect", "--format", "{{.State.Status}} {{.HostConfig.Memory}}", _rig.Container));
        }
    }

    [Fact, Runs(Tier.Thorough, Needs.Docker)]
    public async Task A_stopped_container_is_recreated_if_its_network_was_removed()
    {
        await _rig.UpAsync();
        DockerRig.RunDocker("stop", _rig.Container);
        DockerRig.RunDocker("network", "rm", _rig.Network);
        Assert.Empty((await _rig.UpAsync()).Failures);
        Assert.Equal("running", DockerRig.RunDocker("inspect", "--format", "{{.State.Status}}", _rig.Container));
        Assert.Equal(2, Starts());
    }

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task A_container_of_another_project_is_left_alone()
    {
        DockerRig.RunDocker(
            "create", "--name", _rig.Container, "--label", $"redisinfra.stack={_rig.Id}", "--label", "redisinfra.deployment=rig", "--label", "redisinfra.project=other",
            TestImage.Name, "true");
        var refused = await Assert.ThrowsAsync<CommandException>(() => _rig.UpAsync());
        MessageAssert.Contains($"{_rig.Container} ... other ... [owned-by-other-project]", refused.Message);
        DockerRig.RunDocker("inspect", _rig.Container);
    }

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task A_container_missing_from_the_state_is_stopped_gracefully_before_it_is_replaced()
    {
        await _rig.UpAsync();
        DockerRig.RunDocker("rm", "--force", _rig.Container);
        DockerRig.RunDocker(
            "run", "--detach", "--name", _rig.Container, "--label", $"redisinfra.stack={_rig.Id}", "--label", "redisinfra.deployment=rig", "--volume", $"{_rig.Volume}:/data", "--user", "0",
            TestImage.Name, "sh", "-c", "trap 'echo saved >> /data/log; exit 0' TERM; echo started >> /data/log; sleep 300 & wait");
        await _rig.UpAsync();
        Assert.Equal("started\nstarted\nsaved\nstarted", DockerRig.RunDocker("exec", _rig.Container, "cat", "/data/log"));
    }

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task An_unlabelled_container_is_neither_adopted_nor_removed()
    {
        DockerRig.RunDocker("create", "--name", _rig.Container, TestImage.Name, "true");
        var refused = await Assert.ThrowsAsync<CommandException>(() => _rig.UpAsync());
        Assert.Equal(ExitCodes.Failed, refused.ExitCode);
        MessageAssert.Contains($"{_rig.Container} ... [name-taken]", refused.Message);
        Assert.Empty(_rig.Stack.State().Resources);
        DockerRig.RunDocker("inspect", _rig.Container);
    }

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task A_container_that_fails_is_reported_with_its_log_and_removed()
    {
        // Without the wait, a busy daemon may still list the container as running. A node's readiness check finds that.
        _rig.WaitsForExit = true;
        var outcome = await _rig.UpAsync("echo 'no such thing' >&2; exit 3");
        MessageAssert.Contains("3 ... no such thing", Assert.Single(outcome.Failures).Message);
        Assert.Null(RedisInfra.Docker.Tests.DockerDaemon.Try("inspect", "--type", "container", _rig.Container));
    }

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task Data_is_kept_when_its_volume_is_dropped_and_found_again()
    {
        await _rig.UpAsync();
        var dropped = await _rig.DownAsync();
        Assert.Equal(1, dropped.Count(OperationKind.Keep));
        Assert.Null(RedisInfra.Docker.Tests.DockerDaemon.Try("inspect", "--type", "container", _rig.Container));

        await _rig.UpAsync();
        Assert.Equal(2, Starts());

        await _rig.Stack.DestroyAsync();
        Assert.Equal(_rig.Volume, Assert.Single(_rig.Stack.State().Resources).Id);
        await _rig.Stack.DestroyAsync(deletesData: true);
        Assert.Null(RedisInfra.Docker.Tests.DockerDaemon.Try("volume", "inspect", _rig.Volume));
        Assert.Empty(_rig.Stack.State().Resources);
    }

    [Fact, Runs(Tier.Ci, Needs.Docker)]
    public async Task An_unreachable_Docker_daemon_fails_the_plan()
    {
        await _rig.UpAsync();
        Environment.SetEnvironmentVariable("DOCKER_HOST", "unix:///nowhere/docker.sock");
        try
        {
            var refused = await Assert.ThrowsAsync<CommandException>(_rig.PlanAsync);
            Assert.Equal(ExitCodes.Failed, refused.ExitCode);
            Assert.Contains("Cannot connect to the Docker daemon at unix:///nowhere/docker.sock", refused.Message, StringComparison.Ordinal);
        }
        finally
        {
            Environment.SetEnvironmentVariable("DOCKER_HOST", null);
        }
    }

    private string Id() => DockerRig.RunDocker("inspect", "--format", "{{.Id}}", _rig.Container);

    private int Starts() => DockerRig.RunDocker("exec", _rig.Container, "cat", "/data/log").Split('\n').Length;
}
