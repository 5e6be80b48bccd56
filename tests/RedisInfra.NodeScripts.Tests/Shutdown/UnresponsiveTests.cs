using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A server that is busy, full or paused is not dead, and is stopped only if another node has its data.</summary>
public sealed class UnresponsiveTests
{
    private const int Keys = 50;

    private static Dictionary<string, string> Impatient => new(StringComparer.Ordinal) { ["ANSWER_SECONDS"] = "0", ["KEEPS_DATA"] = "yes" };

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("none", "none", "full", "max number of clients ... [maxclients]")]
    [InlineData("none", "rdb", "busy", "BUSY ... [busy]")]
    [ThoroughData("none", "aof", "paused", "[no-answer]")]
    [ThoroughData("cluster", "none", "full", "max number of clients ... [maxclients]")]
    public async Task A_primary_that_accepts_no_commands_is_left_running_and_its_error_is_reported(string failover, string persistence, string fault, string facts)
    {
        using var lab = await Lab.Small(failover).WithPersistence(persistence).Up();
        lab.Write(Keys);
        var process = lab.First.Info("process_id");
        var recover = await Inject(lab.First, fault);

        foreach (var (verb, expected) in (IEnumerable<(string[], int)>)[(["apply", ConfOf(lab.First)], 1), (["stop"], 1), (["savable"], 4), (["leave"], 4)])
        {
            var (exitCode, output) = await lab.First.Run(verb, Impatient);
            Assert.True(exitCode == expected, $"{verb[0]} exited with {exitCode}: {output}");
            MessageAssert.Contains(facts, output);
        }

        MessageAssert.Contains("[server-running]", (await lab.First.Run("accept-loss")).Output);
        recover();
        await Eventually.Equal(process, () => lab.First.Info("process_id"));
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_paused_server_is_distinguished_from_a_running_and_a_dead_one()
    {
        using var lab = await Lab.Standalone().Up();
        Task<string> AskAsync() => Functions.Run("sh", $"CLI=$(installed cli) REQUEST_TIMEOUT=3; if is_paused {lab.First.Address}; then echo yes; else echo no; fi");

        Assert.Equal("no", await AskAsync());
        lab.First.Freeze();
        Assert.Equal("yes", await AskAsync());
        lab.First.Kill();
        Assert.Equal("no", await AskAsync());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_change_waits_for_a_server_that_recovers()
    {
        using var lab = await Lab.Standalone().WithPersistence("none").Up();
        Assert.Equal("OK", lab.First.Ask("CLIENT", "PAUSE", "3000", "ALL"));
        Assert.Equal((0, ""), await lab.First.Run(["apply", ConfOf(lab.First)], new() { ["ANSWER_SECONDS"] = "60" }));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_server_that_is_out_of_memory_turns_its_aof_off_before_the_files_are_deleted()
    {
        using var lab = await Lab.Standalone().WithPersistence("aof").Up();
        lab.Write(Keys);
        File.Copy(ConfOf(lab.First), ConfOf(lab.First) + ".old");
        Assert.Equal("OK", lab.First.Ask("CONFIG", "SET", "maxmemory", "1"));
        lab.WithPersistence("rdb");
        Assert.Equal((0, ""), await lab.First.Run("apply", ConfOf(lab.First) + ".old"));
        Assert.Equal("0", lab.First.Info("aof_enabled"));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [InlineData("manual")]
    [InlineData("cluster")]
    public async Task A_paused_replica_is_killed_because_its_primary_has_the_data(string failover)
    {
        using var lab = await Lab.Small(failover).WithPersistence("none").Up();
        lab.Write(Keys);
        var replica = lab.Nodes[1];
        replica.Freeze();
        var (exitCode, output) = await replica.Run(["stop"], new(Impatient, StringComparer.Ordinal) { ["STOP_SECONDS"] = "1" });
        Assert.True(exitCode == 0, output);
        await Eventually.Equal(expected: false, () => replica.Running);
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_server_that_rejects_the_password_saves_its_data_before_it_restarts()
    {
        using var lab = Lab.Standalone().WithPersistence("none");
        lab.First.Environment["KEEPS_DATA"] = "yes";
        await lab.Up();
        lab.Write(Keys);
        Assert.Equal("OK", lab.First.Ask("ACL", "SETUSER", "operator", "resetpass", ">another"));
        Assert.Equal(3, (await lab.First.Run(["apply", ConfOf(lab.First)], Impatient)).ExitCode);
        Assert.Equal((0, ""), await lab.First.Run(["stop"], Impatient));

        lab.First.Start();
        await lab.Form();
        Assert.Equal(Keys, lab.Count());
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_full_server_can_be_destroyed_and_saves_when_its_container_stops()
    {
        using var lab = Lab.Standalone().WithPersistence("none");
        var command = NodeScript.Logged(lab.First.Home, ["run"], "sh", lab.First.LogFile);
        command.Environment["ANSWER_SECONDS"] = "0";
        using var container = Process.Start(command)!;
        await lab.Form();
        lab.Write(Keys);
        using var onlyClient = lab.First.Connect();
        Assert.Equal("OK", onlyClient.Send("CONFIG", "SET", "maxclients", "1"));
        Assert.Equal((0, ""), await lab.First.Run(["savable", "all"], Impatient));

        using var signal = Process.Start("kill", container.Id.ToString(CultureInfo.InvariantCulture));
        await container.WaitForExitAsync();
        lab.First.Start();
        await lab.Form();
        Assert.Equal(Keys, lab.Count());
    }

    [Theory, Runs(Tier.Ci, Needs.Redis)]
    [InlineData("none")]
    [ThoroughData("cluster")]
    public async Task A_full_server_takes_a_higher_maxclients_without_a_restart(string failover)
    {
        using var lab = await Lab.Small(failover).WithPersistence("none").Up();
        var node = lab.First;
        using var admin = node.Connect();
        await Eventually.Equal(expected: true, () => admin.Send("CLIENT", "LIST").Split('\n').Any(IsSampler));
        Assert.Equal("OK", admin.Send("CONFIG", "SET", "maxclients", "40"));
        var clients = new List<TcpClient>();
        await Eventually.Equal(expected: false, () =>
        {
            clients.Add(new TcpClient("127.0.0.1", node.Port));
            return admin.Send("INFO", "stats").Contains("rejected_connections:0\r", StringComparison.Ordinal);
        });

        File.Copy(ConfOf(node), ConfOf(node) + ".old");
        await File.AppendAllTextAsync(ConfOf(node), "maxclients 500\n");
        var (exitCode, output) = await node.Run(["apply", ConfOf(node) + ".old"], new() { ["ANSWER_SECONDS"] = "60" });
        Assert.True(exitCode == 0, output + lab.Logs());
        Assert.Equal("maxclients\n500", admin.Send("CONFIG", "GET", "maxclients"));
        clients.ForEach(client => client.Dispose());
    }

    // The connection on which monitor.sh repeats INFO. Other connections last only for one request.
    private static bool IsSampler(string client) =>
        client.Contains(" cmd=info user=operator", StringComparison.Ordinal) && !client.Contains(" age=0 ", StringComparison.Ordinal);

    private static string ConfOf(Node node) => Path.Combine(node.Home, "conf", "redis.conf");

    /// <summary>Makes the server unresponsive, and returns the action that ends the fault.</summary>
    private static async Task<Action> Inject(Node node, string fault)
    {
        if (fault is "paused")
        {
            node.Freeze();
            return node.Thaw;
        }

        var admin = node.Connect();
        if (fault is "full")
        {
            Assert.Equal("OK", admin.Send("CONFIG", "SET", "maxclients", "1"));
            return () => Finish(admin, "CONFIG", "SET", "maxclients", "1000");
        }

        Assert.Equal("OK", admin.Send("CONFIG", "SET", "busy-reply-threshold", "10"));
        _ = Task.Factory.StartNew(() => node.Ask("EVAL", "while true do end", "0"), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await Eventually.Equal(expected: true, () => admin.Send("PING").StartsWith("-BUSY", StringComparison.Ordinal));
        return () => Finish(admin, "SCRIPT", "KILL");
    }

    private static void Finish(RespConnection admin, params string[] command)
    {
        using (admin)
            Assert.Equal("OK", admin.Send(command));
    }
}
