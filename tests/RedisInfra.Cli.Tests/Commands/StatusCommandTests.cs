using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Topology;
using RedisInfra.Verification;
using Spectre.Console;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>The table, JSON and exit codes of <c>redisinfra status</c>.</summary>
[Runs(Needs.Linux)]
public sealed class StatusCommandTests : IDisposable
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch.AddDays(1);

    private static readonly DeploymentStatus s_sessions = new()
    {
        Name = "sessions",
        Topology = "sentinel",
        Failovers = 3,
        Nodes =
        [
            new()
            {
                Name = "sessions-node-0", Role = NodeRole.Primary, Memory = 55 << 20, MaxMemory = 64 << 20, Clients = 1234, CommandsPerSecond = 98765, HitRate = 0.987, Saved = s_now.AddMinutes(-12),
            },
            new() { Name = "sessions-node-1", Role = NodeRole.Replica, Linked = true, Behind = 4096, Memory = 1 << 20, MaxMemory = 64 << 20, Clients = 5, CommandsPerSecond = 0, Saved = s_now },
            new() { Name = "sessions-node-2" },
            new() { Name = "sessions-sentinel-0", Role = NodeRole.Sentinel, Clients = 7 },
        ],
        Problems = ["sessions-node-2: can't be reached (it is down)"],
    };

    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public void The_status_table_fits_80_columns()
    {
        using var text = new StringWriter { NewLine = "\n" };
        var console = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(text), Ansi = AnsiSupport.No, ColorSystem = ColorSystemSupport.NoColors });
        console.Profile.Width = 80;
        console.Write(StatusText.Of([s_sessions], s_now));
        var lines = text.ToString().Split('\n');
        Snapshot.Matches(string.Join('\n', lines.Select(line => line.TrimEnd())), "status.verified.txt");
        MessageAssert.Contains("sessions-node-0 ... primary ... 86 % ... 64Mi ... 1,234 ... 98,765 ... 99 % ... 12", lines[1].TrimEnd());
        Assert.All(lines, line => Assert.True(line.TrimEnd().Length <= 80, line));
        Assert.Matches(@"^sessions-node-2 +\w\D+$", lines[3]);
    }

    [Fact]
    public async Task Status_exits_1_if_a_deployment_is_missing_or_unhealthy()
    {
        Assert.Equal(1, await _rig.RunAsync("status"));
        Assert.Contains("[not-deployed]", _rig.Error, StringComparison.Ordinal);

        await _rig.RunAsync("up", "--skip-drills");
        Assert.Equal(0, await _rig.RunAsync("status"));
        MessageAssert.Verify("cache:", _rig.Out);

        _rig.Status = s_sessions;
        Assert.Equal(1, await _rig.RunAsync("status", "--json"));
        var json = JsonNode.Parse(_rig.Out)!;
        Assert.Equal("primary", (string?)json["deployments"]![0]!["nodes"]![0]!["role"]);
        Assert.Equal(s_sessions.Problems[0], (string?)json["deployments"]![0]!["problems"]![0]);
    }

    [Fact]
    public async Task Watch_is_refused_without_a_terminal()
    {
        Assert.Equal(2, await _rig.RunAsync("status", "--watch"));
        MessageAssert.Verify("--watch: ", _rig.Error);
    }
}
