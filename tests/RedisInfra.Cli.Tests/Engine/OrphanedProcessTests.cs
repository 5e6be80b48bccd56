using System.Diagnostics;
using System.Text.Json.Nodes;
using RedisInfra.Engine.State;

namespace RedisInfra.Cli.Tests.Engine;

/// <summary>A command that is still running after its run was interrupted.</summary>
[Runs(Needs.Linux)]
public sealed class OrphanedProcessTests
{
    [Fact]
    public async Task A_command_left_running_by_an_interrupted_run_is_awaited_before_the_retry()
    {
        using var rig = new EngineRig();
        using var left = Process.Start(new ProcessStartInfo("/bin/sh", [
            "-c", $"while ! test -e {rig["let-go"]}; do sleep 0.01; done; echo 'left over' >> {rig["log"]}"]))!;
        using (var store = rig.Open())
        {
            store.Put(new()
            {
                Number = 1,
                Key = new("command:local:Command", "a"),
                Status = ResourceStatus.Creating,
                Process = new(left.Id, left.StartTime.ToUniversalTime().Ticks),
                Inputs = new() { ["create"] = JsonValue.Create("interrupted") },
            });
        }

        var up = rig.UpAsync(() => FileResource.Create(rig, "a"));
        await Eventually.TrueAsync(() => rig.StartedOperations.Contains("create a"));
        Assert.Empty(rig.Log);
        File.WriteAllText(rig["let-go"], "");

        Assert.True((await up).Succeeded);
        Assert.Equal(["left over", "create a"], rig.Log);
    }
}
