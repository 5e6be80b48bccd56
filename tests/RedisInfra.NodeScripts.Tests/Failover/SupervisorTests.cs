using System.Diagnostics;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The loops beside a server keep running, with the installed scripts.</summary>
public sealed class SupervisorTests
{
    [Theory, Runs(Tier.Ci, Needs.Redis, "busybox")]
    [InlineData("KILL", "sh")]
    [InlineData("STOP", "busybox ash")]
    [ThoroughData("STOP", "bash --posix")]
    public async Task A_dead_or_stuck_loop_is_restarted_and_lifts_what_it_had_blocked(string signal, string shell)
    {
        using var lab = await Lab.Manual(nodes: 2, shell).Up();
        var (primary, replica) = (lab.First, lab.Nodes[1]);
        await Eventually.Equal(true, () => lab.Nodes.TrueForAll(node => node.LoopState is "armed"));
        primary.Ask("CONFIG", "SET", "min-replicas-to-write", "1000");
        replica.Ask("CONFIG", "SET", "replica-priority", "0");
        await primary.SignalScripts("monitor-server", signal);
        await replica.SignalScripts("monitor-server", signal);

        await Eventually.Equal(true, () => lab.Nodes.TrueForAll(node => node.HasLogged("[loops-restarted]")), story: lab.Logs);
        await Eventually.Equal(("OK", "100"), () => (primary.Ask("SET", "key", "1"), replica.Info("slave_priority")), story: lab.Logs);
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task The_scripts_are_read_only_once_their_file_has_been_replaced(string shell)
    {
        var printed = await Functions.Run(shell, """
            SCRIPTS=$(mktemp -d)
            trap 'rm -r "$SCRIPTS"' EXIT
            install_scripts() { echo "$1" >"$SCRIPTS/new" && mv "$SCRIPTS/new" "$SCRIPTS/node.sh"; }
            check() { if has_new_scripts "$checksum" 2>&1; then echo new; else echo same; fi; }
            install_scripts 'supervise 1'
            exec 5<"$SCRIPTS/node.sh"
            checksum=$(cksum <&5)
            cksum() { printf 'read: ' >&2 && command cksum; }
            check
            install_scripts 'supervise 1' && check
            install_scripts 'supervise 2' && check
            """);

        Assert.Equal("same\nread: same\nread: new", printed);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task The_loop_takes_up_new_scripts_reports_a_lost_supervisor_and_ends_with_its_server()
    {
        using var lab = Lab.Standalone();
        var node = lab.First;
        node.ScriptsFolder = NodeScript.Unpack();
        await lab.Up();
        await Eventually.Equal("armed", () => node.LoopState);
        var server = node.Info("run_id");

        var script = Path.Combine(node.ScriptsFolder, "node.sh");
        var updated = Topology.ScriptPacker.PodEntry.Replace("\nMAX_PROGRESS_PASSES=", "\nMONITOR_REVISION=99 MAX_PROGRESS_PASSES=", StringComparison.Ordinal);
        await File.WriteAllTextAsync($"{script}.new", updated);
        File.Move($"{script}.new", script, overwrite: true);
        await Eventually.Equal(true, () => node.Ask("CLIENT", "LIST")?.Contains("redisinfra-monitor:99:armed", StringComparison.Ordinal), story: lab.Logs);

        await node.SignalScripts("supervise", "KILL");
        await Eventually.Equal("unsupervised", () => node.LoopState);
        using var protect = Process.Start(NodeScript.Logged(node.Home, ["protect"], "sh", node.LogFile, node.ScriptsFolder));
        await Eventually.Equal(("armed", server), () => (node.LoopState, node.Info("run_id")), story: lab.Logs);

        node.Kill();
        await Eventually.Equal(0, () => node.Scripts("monitor-server").Length + node.Scripts("supervise").Length);
    }
}
