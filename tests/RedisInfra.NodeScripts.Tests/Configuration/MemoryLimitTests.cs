using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.NodeScripts.Tests.Support;
using RedisInfra.Topology;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>A node's maxmemory fits its real container. A folder stands in for the container's cgroup files.</summary>
public sealed class MemoryLimitTests
{
    private const string V1 = "memory/memory.limit_in_bytes";
    private const string V2 = "memory.max";

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task The_scripts_divide_a_limit_as_the_plan_does(string shell)
    {
        var cases = (
            from mebibytes in (int[])[32, 100, 128, 145, 1000, 4096, 30_000, 500_000]
            from mode in (PersistenceMode[])[PersistenceMode.None, PersistenceMode.Aof]
            from replicated in (bool[])[false, true]
            let real = Budget(mebibytes, mode, replicated)
            let planned = Budget(mebibytes * 2, mode, replicated).NodeFile.TrimEnd()
            select (
                Code: $"divide_limit {Bytes(mebibytes)} {planned}; echo $MAXMEMORY_CEILING $BACKLOG_CEILING",
                Expected: $"{Text(real.MaxMemory)} {(replicated ? Text(real.Backlog) : "0")}")).ToList();

        var output = await Functions.Run(shell, string.Join('\n', cases.Select(each => each.Code)));
        Assert.Equal(cases.Select(each => each.Expected), output.Split('\n'), StringComparer.Ordinal);
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData(V1, "9223372036854771712", "")]
    [InlineData(V2, "max", "")]
    [InlineData(V2, "268431360", "")]
    [InlineData(V1, "134217728", "maxmemory 68265984\nlog [maxmemory-lowered]")]
    [InlineData(V2, "1048576", "maxmemory 4194304\nlog [maxmemory-lowered]")]
    [InlineData(V2, "", "log [memory-limit-unknown]")]
    [InlineData("other", "134217728", "log [memory-limit-unknown]")]
    public async Task Only_a_smaller_limit_lowers_maxmemory_and_an_unknown_one_is_logged(string file, string limit, string expected) =>
        Assert.Equal(expected, await Functions.RunInWorld("sh", RecordedReplies.DefaultServer, "files.sh", $$"""
            log() { echo "node: $*" >&2; }
            CONF_DIR=$NODE_HOME/conf CGROUPS=$WORK PLANNED_CONF="maxmemory {{Text(Budget(256).MaxMemory)}}$NL"
            mkdir "$CGROUPS/memory"
            echo '{{limit}}' >"$CGROUPS/{{file}}"
            printf '{{Budget(256).NodeFile}}' >"$CONF_DIR/memory"
            memory_directives
            """));

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task The_scripts_derive_the_limits_on_clients_as_the_plan_does(string shell)
    {
        var cases = (
            from mebibytes in (int[])[32, 145, 4096, 10_000]
            let planned = ClientDirectives(mebibytes * 2)
            let real = ClientDirectives(mebibytes)
            let buffers = OutputBuffers.ClassesOf(real[OutputBuffers.Name]).ToList()
            select (
                Code: $"""
                    divide_limit {Bytes(mebibytes)} {Budget(mebibytes * 2).NodeFile.TrimEnd()}
                    lower_client_limit echo {ClientLimits.Total} {Bytes(50_000)}
                    lower_client_limit echo {OutputBuffers.Name} 'normal {Bytes(50_000)} 0 0 {planned[OutputBuffers.Name].Split(' ', 5)[4]}'
                    """,
                Expected: $"{ClientLimits.Total} {real[ClientLimits.Total]}\n{OutputBuffers.Name} {buffers[0]}\n{OutputBuffers.Name} {buffers[1]}"))
            .ToList();

        var output = await Functions.Run(shell, $$"""
            log() { :; }
            CONTAINER_LIMIT=1 DERIVED_LIMITS='{{DerivedLimits(new()).Trim()}}'
            {{string.Join('\n', cases.Select(each => each.Code))}}
            for value in 0 5% ''; do lower_client_limit echo {{ClientLimits.Total}} "$value"; done
            DERIVED_LIMITS=''
            {{cases[0].Code}}
            """);

        Assert.Equal(string.Join('\n', cases.Select(each => each.Expected)), output);
    }

    [Theory, Runs(Needs.Redis)]
    [InlineData(false, 128, true)]
    [InlineData(true, 128, false)]
    [InlineData(true, 256, true)]
    public async Task Only_a_pod_that_the_user_must_restart_keeps_larger_limits_on_clients(bool onDelete, int lastPlan, bool lowers)
    {
        var line = new ClientLimits(new(), new SentinelTopology().Shape(new())).NodeFileLine(appliesBeforeRestart: onDelete);

        var output = await Functions.RunInWorld("sh", RecordedReplies.DefaultServer, "files.sh", $$"""
            log() { :; }
            CONF_DIR=$NODE_HOME/conf CGROUPS=$WORK PLANNED_CONF="maxmemory-clients {{Bytes(100)}}$NL"
            echo {{Bytes(128)}} >"$CGROUPS/{{V2}}"
            printf '{{Budget(256).NodeFile}}{{line}}' >"$CONF_DIR/memory"
            printf '{{Budget(lastPlan).NodeFile}}' >"$DATA_DIR/memory"
            memory_directives
            """);

        Assert.Equal(lowers ? $"maxmemory-clients {ClientDirectives(128)[ClientLimits.Total]}" : "", output);
    }

    [Fact]
    public void A_limit_that_the_user_has_set_is_not_lowered()
    {
        var own = new RedisSettings
        {
            Memory = new() { ReplicaBuffer = MemorySize.Mebibytes(16) },
            Directives = new RedisSettings().Directives.Entries.Add(ClientLimits.Total, "1gb").Add(OutputBuffers.Name, "normal 1gb 0 0"),
        };

        Assert.Equal("\n", DerivedLimits(own));
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_node_fits_its_container_at_its_start_and_while_it_runs()
    {
        using var lab = Lab.Standalone();
        var node = lab.First;
        node.Environment["CGROUPS"] = Path.Combine(node.Home, "cgroup");
        Resize(node, 128);
        Plan(node, Budget(256));
        node.Start();
        await Eventually.Equal(Sizes(Budget(128)), () => Sizes(node), story: lab.Logs);
        Assert.True(node.HasLogged("lowering maxmemory ... [maxmemory-lowered]"));
        Assert.Equal(ClientDirectives(128), ClientDirectives(node));
        Assert.DoesNotContain("cmdstat_config|set", node.Ask("INFO", "commandstats"), StringComparison.Ordinal);

        node.Ask("CONFIG", "SET", "maxmemory", Text(Budget(256).MaxMemory), "repl-backlog-size", Text(Budget(256).Backlog));
        await Eventually.Equal(Sizes(Budget(128)), () => Sizes(node), story: lab.Logs);

        Assert.Equal("41943041", node.Ask("SETRANGE", "large", Bytes(40), "x"));
        Resize(node, 64);
        await Eventually.Equal(Sizes(Budget(64)), () => Sizes(node), story: lab.Logs);
        Assert.StartsWith("-OOM", node.Ask("SET", "key", "1"), StringComparison.Ordinal);
        Assert.Equal("1", node.Ask("EXISTS", "large"));
        await Eventually.Equal(string.Join(' ', ClientDirectives(64)), () => string.Join(' ', ClientDirectives(node)), story: lab.Logs);
    }

    [Fact, Runs(Tier.Ci, Needs.Redis)]
    public async Task A_node_that_restarts_in_a_rollout_keeps_the_maxmemory_that_was_chosen_for_its_container()
    {
        using var lab = Lab.Standalone();
        var node = lab.First;
        var chosen = Budget(128, maxMemory: MemorySize.Mebibytes(100));
        node.Environment["CGROUPS"] = Path.Combine(node.Home, "cgroup");
        Resize(node, 128);
        Plan(node, chosen);
        node.Start();
        await Eventually.Equal(Sizes(chosen), () => Sizes(node), story: lab.Logs);

        Plan(node, Budget(256));
        Lab.Crash([node], filesStay: true);
        await Eventually.Equal(("armed", Sizes(chosen)), () => (node.LoopState, Sizes(node)), story: lab.Logs);
    }

    private static MemoryBudget Budget(int mebibytes, PersistenceMode mode = PersistenceMode.Aof, bool replicated = true, MemorySize? maxMemory = null)
    {
        var settings = new RedisSettings
        {
            Memory = new() { Limit = MemorySize.Mebibytes(mebibytes), MaxMemory = maxMemory },
            Persistence = new() { Mode = mode },
        };
        RedisTopology topology = replicated ? new SentinelTopology() : new StandaloneTopology();
        return MemoryBudget.For(settings, topology.Shape(settings));
    }

    private static void Plan(Node node, MemoryBudget budget)
    {
        var file = Path.Combine(node.Home, "conf", "redis.conf");
        var planned = ClientDirectives(256).Add("maxmemory", Text(budget.MaxMemory)).Add("repl-backlog-size", Text(budget.Backlog));
        var others = File.ReadAllLines(file).Where(line => !planned.ContainsKey(line.Split(' ')[0]));
        File.WriteAllLines(file, [.. others, .. planned.Select(directive => $"{directive.Key} {directive.Value}")]);
        HomeWriter.Write(node, $"conf/{MemoryBudget.NodeFileName}", budget.NodeFile + DerivedLimits(new()));
    }

    private static string DerivedLimits(RedisSettings settings) => new ClientLimits(settings, new SentinelTopology().Shape(settings)).NodeFileLine();

    private static ImmutableSortedDictionary<string, string> ClientDirectives(int mebibytes)
    {
        var settings = new RedisSettings { Memory = new() { Limit = MemorySize.Mebibytes(mebibytes) } };
        var buffers = OutputBuffers.Default.ForReplicas(Budget(mebibytes).ReplicaBuffer);
        return new ClientLimits(settings, new SentinelTopology().Shape(settings))
            .AddTo([new(OutputBuffers.Name, buffers.ToString())])
            .ToImmutableSortedDictionary(directive => directive.Name, directive => directive.Value, StringComparer.Ordinal);
    }

    private static ImmutableSortedDictionary<string, string> ClientDirectives(Node node) =>
        new[] { ClientLimits.Total, OutputBuffers.Name }
            .ToImmutableSortedDictionary(name => name, name => node.Ask("CONFIG", "GET", name)!.Split('\n')[1], StringComparer.Ordinal);

    private static void Resize(Node node, int mebibytes) => HomeWriter.Write(node, $"cgroup/{V2}", $"{Bytes(mebibytes)}\n");

    private static string Sizes(Node node) => $"{node.Info("maxmemory")} {node.Info("repl_backlog_size")}";

    private static string Sizes(MemoryBudget budget) => $"{Text(budget.MaxMemory)} {Text(budget.Backlog)}";

    private static string Bytes(int mebibytes) => Text(MemorySize.Mebibytes(mebibytes));

    private static string Text(MemorySize size) => size.Bytes.ToString(CultureInfo.InvariantCulture);
}
