using System.Text.Json.Nodes;
using RedisInfra.Cli.Rendering;
using RedisInfra.Topology;
using RedisInfra.Verification;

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
        LastFailover = s_now.AddMinutes(-90),
        Nodes =
        [
            Running("sessions-node-0", NodeRole.Primary, 6380) with
            {
                Keys = 52_000, Memory = 55 << 20, MaxMemory = 64 << 20, Clients = 1234, CommandsPerSecond = 98765, HitRate = 0.987, Saved = s_now.AddMinutes(-12),
            },
            Running("sessions-node-1", NodeRole.Replica, 6381) with
            {
                Keys = 51_990, Linked = true, Behind = 4096, Memory = 1 << 20, MaxMemory = 64 << 20, CommandsPerSecond = 0, Saved = s_now, UptimeSeconds = 42,
            },
            new() { Name = "sessions-node-2", Address = "10.0.0.1:6382" },
            Running("sessions-sentinel-0", NodeRole.Sentinel, 26379),
        ],
        Problems = ["sessions-node-2: can't be reached (it is down)"],
    };

    private readonly CommandRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(100, "status.verified.txt")]
    [InlineData(80, "status-narrow.verified.txt")]
    public void The_status_fits_the_terminal(int width, string snapshot)
    {
        var text = Draw(s_sessions, width);
        Snapshot.Matches(text, snapshot);
        MessageAssert.Contains("sessions-node-0 ... primary ... 52,000 ... 86% ... 64Mi ... 1,234 ... 98,765 ... 3d", text);
        Assert.Contains("10.0.0.1:6382", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Long_host_names_and_mixed_versions_are_listed_below_the_table()
    {
        static NodeStatus InPod(NodeStatus node) => node with
        {
            Address = node.Role == NodeRole.Sentinel
                ? $"{node.Name}.sessions-sentinels.shop-production.svc.cluster.local:26379"
                : $"{node.Name}.sessions-nodes.shop-production.svc.cluster.local:6379",
            Version = node.Role == NodeRole.Replica ? "8.8.1" : node.Version,
            Zone = "swedencentral-1",
        };

        Snapshot.Matches(Draw(s_sessions with { Nodes = [.. s_sessions.Nodes.Select(InPod)] }, 100), "status-kubernetes.verified.txt");
    }

    [Fact]
    public void Empty_columns_are_left_out() =>
        Assert.Matches("^Node +Role +Address\n", Draw(s_sessions with { Nodes = [s_sessions.Nodes[2]] }, 100));

    [Fact]
    public async Task A_name_selects_one_deployment()
    {
        await _rig.RunAsync("up", "--skip-drills");
        Assert.Equal(await ReadAsync("status", "cache"), await ReadAsync("status", "--deployment", "cache"));

        Assert.Equal(2, await _rig.RunAsync("status", "cach"));
        MessageAssert.Contains("cach: ... `cache` ... [unknown-deployment]", _rig.Error);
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

    private static NodeStatus Running(string name, NodeRole role, int port) => new()
    {
        Name = name,
        Role = role,
        Address = $"10.0.0.1:{port}",
        Server = "Redis",
        Version = "8.8.0",
        UptimeSeconds = 300_000,
        Clients = 7,
    };

    private static string Draw(DeploymentStatus status, int width)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var console = new Terminal(output, output, () => null, Interactive: false, Colour: false).Ansi();
        console.Profile.Width = width;
        console.Write(StatusText.Of([status], s_now, width));
        return output.ToString();
    }

    private async Task<string> ReadAsync(params string[] arguments)
    {
        Assert.Equal(0, await _rig.RunAsync(arguments));
        return _rig.Out;
    }
}
