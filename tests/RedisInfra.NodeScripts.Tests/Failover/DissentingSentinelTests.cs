using System.Diagnostics;
using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Repairing sentinels whose clock jumped back, or that name different primaries in one epoch and so never agree by themselves.</summary>
public sealed class DissentingSentinelTests(SharedDeployment shared) : IClassFixture<SharedDeployment>
{
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public Task A_sentinel_that_names_another_primary_in_the_same_epoch_is_corrected() =>
        shared.OnAsync(Lab.Sentinel(), async lab =>
        {
            await PointAtOtherNode(lab.Sentinels[0], lab.First, lab.Nodes[1]);

            await lab.Form();

            Assert.Equal((0, ""), await lab.Formed());
            Assert.Equal("master", lab.First.Role);
        });

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData(2)]
    [InlineData(3)]
    public Task A_majority_of_sentinels_that_monitor_a_replica_is_corrected(int astray) =>
        shared.OnAsync(Lab.Sentinel(), async lab =>
        {
            lab.Write(10);
            foreach (var sentinel in lab.Sentinels.Take(astray))
                await PointAtOtherNode(sentinel, lab.First, lab.Nodes[1]);

            await lab.Form();

            Assert.Equal((0, ""), await lab.Formed());
            Assert.Equal("master", lab.First.Role);
            Assert.Equal(10, lab.Count());
        });

    [Fact, Runs(Tier.Thorough, Needs.Redis)]
    public Task A_dissenting_sentinel_learns_of_a_switchover() => shared.OnAsync(Lab.Sentinel(), async lab =>
    {
        await PointAtOtherNode(lab.Sentinels[0], lab.First, lab.Nodes[1]);

        var (exitCode, output) = await lab.First.Run("stop");

        Assert.True(exitCode == 0, output);
        lab.First.Start();
        await lab.Form();
        Assert.Equal((0, ""), await lab.Formed());
    });

    /// <summary>A sentinel demotes a node that it has taken for a second primary for eight seconds, even if another sentinel has just promoted it.</summary>
    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_sentinel_sees_a_demotion_before_it_would_undo_the_next_promotion()
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var (node, takenForPrimary) = (lab.Nodes[1], 0);
        string SeenRole()
        {
            var reply = lab.Sentinels[0].Ask("SENTINEL", "REPLICAS", "mymaster")!.Split('\n');
            string Field(string name) => reply[Array.IndexOf(reply, name) + 1];
            if (Field("role-reported") is "master")
                takenForPrimary = int.Parse(Field("role-reported-time"), CultureInfo.InvariantCulture);
            return Field("role-reported");
        }

        // The loop could demote the node before the sentinel has seen its role.
        await node.EndLoops();
        node.Ask("REPLICAOF", "NO", "ONE");
        await Eventually.Equal("master", SeenRole);
        node.Ask(["REPLICAOF", .. lab.First.Address.Split(':')]);
        await Eventually.Equal("slave", SeenRole);
        Assert.InRange(takenForPrimary, 0, 8000);
    }

    [Fact, Runs(Tier.Thorough, Needs.Redis, "cc")]
    public Task A_sentinel_that_lost_its_connection_before_its_clock_was_set_back_finds_the_primary_again() => FormsWithClocksSetBack(lab =>
    {
        lab.First.Kill();
        lab.First.Start();
        return Task.CompletedTask;
    });

    // A sentinel also resets itself when it learns of a new primary.
    [Fact, Runs(Tier.Thorough, Needs.Redis, "cc")]
    public Task A_sentinel_that_sees_the_primary_as_down_after_a_clock_jump_finds_it_again() => FormsWithClocksSetBack(lab =>
    {
        var sentinel = lab.Sentinels[0];
        sentinel.Ask("SENTINEL", "DEBUG", "tilt-period", "100");
        sentinel.Ask("SENTINEL", "RESET", "mymaster");
        return Eventually.Equal(true, () => sentinel.Ask("SENTINEL", "MASTER", "mymaster")?.Contains("s_down,master,disconnected", StringComparison.Ordinal));
    });

    [Fact, Runs(Tier.Thorough, Needs.Redis, "cc")]
    public Task Sentinels_stalled_by_a_clock_jump_are_reported_and_repaired() => FormsWithClocksSetBack(async lab =>
        Assert.Contains("[clock-set-back]", (await lab.Formed()).Output, StringComparison.Ordinal));

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("sleep 2; cat \"$SECRETS_DIR/replication\"", "repaired")]
    [InlineData(":", "postponed")]
    public async Task A_repaired_sentinel_keeps_its_password_if_the_primary_is_slow_or_silent(string reply, string outcome)
    {
        using var lab = await Lab.Sentinel(nodes: 2).Up();
        var sentinel = lab.Sentinels[0];
        var state = Path.Combine(sentinel.DataDirectory, "sentinel.conf");
        var password = File.ReadLines(state).Single(line => line.StartsWith("sentinel auth-pass ", StringComparison.Ordinal));

        var output = await lab.First.RunFunctions($$"""
            setting() { {{reply}}; }
            observe_sentinels
            REQUEST_TIMEOUT=1 QUORUM=2
            if monitor_again {{sentinel.Address}} "$ME" 2>/dev/null; then echo repaired; else echo postponed; fi
            """);

        Assert.Contains(password, await File.ReadAllLinesAsync(state));
        Assert.Equal(outcome, output);
    }

    private static async Task FormsWithClocksSetBack(Func<Lab, Task> then)
    {
        var directory = Directory.CreateTempSubdirectory("redisinfra-clock-");
        var (library, offset) = (Path.Combine(directory.FullName, "clock.so"), Path.Combine(directory.FullName, "offset"));
        await RunAsync("cc", "-shared", "-fPIC", "-o", library, Path.Combine(AppContext.BaseDirectory, "clock.c"));
        using var lab = Lab.Sentinel();
        foreach (var sentinel in lab.Sentinels)
            (sentinel.Environment["LD_PRELOAD"], sentinel.Environment["CLOCK_OFFSET"]) = (library, offset);
        await lab.Up();
        await File.WriteAllTextAsync(offset, "-3600");
        await Eventually.Equal(true, () => lab.Sentinels[0].Ask("INFO", "sentinel")?.Contains("sentinel_tilt:1", StringComparison.Ordinal));
        await then(lab);

        await lab.Form();

        Assert.Equal((0, ""), await lab.Formed());
        directory.Delete(recursive: true);
    }

    private static async Task RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        await process.WaitForExitAsync();
        Assert.Equal(0, process.ExitCode);
    }

    private static async Task PointAtOtherNode(Node sentinel, Node primary, Node other)
    {
        sentinel.Kill();
        var state = Path.Combine(sentinel.DataDirectory, "sentinel.conf");
        await File.WriteAllTextAsync(state, (await File.ReadAllTextAsync(state)).Replace(Monitor(primary), Monitor(other), StringComparison.Ordinal));
        sentinel.Start();
        await Eventually.Equal(true, () => sentinel.Ask("SENTINEL", "MASTER", "mymaster")?.Contains(string.Create(CultureInfo.InvariantCulture, $"port\n{other.Port}\n"), StringComparison.Ordinal));
    }

    private static string Monitor(Node node) => string.Create(CultureInfo.InvariantCulture, $"monitor mymaster 127.0.0.1 {node.Port} ");
}
