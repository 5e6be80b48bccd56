using System.Text.RegularExpressions;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Each predicate function in the node scripts has a test <c>state_NAME</c> in <c>States/</c>.</summary>
public sealed partial class StateTests
{
    /// <summary>Functions that appear in conditions but are not predicates. They act or fetch something, and may fail.</summary>
    private const string Actions = """
        add_claims aof_offset_of apply_acl apply_persistence_mode await_candidates await_first_aof await_sentinels await_server call change_role
        check_configuration check_facts check_moves close_slot configure connect_as_started copy_functions data_files diagnose exchange_roles explain_silence
        hand_over info log make_primary move_keys needs_restart not_ready observe_sentinels prepare_stop promote_replicas_of_dropped quarantine query_nodes
        read_complete read_move_limits read_operator read_peer_view rebalance repair_around_primary repair_sentinel_disagreement replace_unreachable_primary
        report_alive report_condition report_incomplete report_unmet require_planned_replicas require_server restore_identity rewrite_aof_privately save_now
        set_replication_login set_secret set_slot set_write_gate slots survey_cluster survey_replication switch_over switch_over_dropped_primaries
        switch_over_from_dropped switch_persistence_mode tell_server ticks user_queries
        """;

    private static readonly Dictionary<string, string> s_files = (
        from file in Directory.GetFiles(Functions.StatesFolder)
        from name in DefinedIn(File.ReadAllText(file))
        where name.StartsWith("state_", StringComparison.Ordinal)
        select KeyValuePair.Create(name["state_".Length..], file)).ToDictionary(StringComparer.Ordinal);

    public static TheoryData<string> States => [.. s_files.Keys];

    [GeneratedRegex(@"^\w+(?=\(\))", RegexOptions.Multiline, 10_000)]
    private static partial Regex Definition { get; }

    [GeneratedRegex("""(?<=(\b(if|elif|while|until)|!) (\{ )?)\w+\b(?!=)|(?<=^ *|[{;&|)] )\w+(?=( ("[^"\n]*"|[^\s;|&)"])+)* (&&|\|\| (?!:)))|(?<=(&&|\|\|) )\w+(?=[^;\n]*; (then|do)\b)""", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Condition { get; }

    [RedisTheory(Effort.Everyday, "busybox")]
    [MemberData(nameof(States))]
    public async Task Each_predicate_passes_its_test_under_every_shell(string state)
    {
        foreach (var (shell, server) in Functions.ShellsWithServers)
            Assert.Equal((shell, ""), (shell, await Try(shell, state, server: server)));
    }

    [RedisTheory(Effort.Ci)]
    [MemberData(nameof(States))]
    public async Task A_predicate_test_fails_for_a_constant_function(string state)
    {
        Assert.Contains($"{state} shouldn't hold", await Try("sh", state, $"{state}() {{ true; }}"), StringComparison.Ordinal);
        Assert.Contains($"{state} should hold", await Try("sh", state, $"{state}() {{ false; }}"), StringComparison.Ordinal);
    }

    [RedisTheory(Effort.Everyday, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task A_predicate_test_fails_if_the_predicate_changes_a_variable(string shell) =>
        Assert.Contains("link_is_up changed PEERS", await Try(shell, "link_is_up", "link_is_up() { PEERS=c:1; [ \"$1\" = master_link_status:up ]; }"), StringComparison.Ordinal);

    [Fact]
    public void No_function_that_may_set_variables_is_described_as_a_predicate()
    {
        var scripts = string.Concat(Topology.NodeScripts.All.Values).Split('\n');
        var actions = s_files.Keys.Where(name => File.ReadAllText(s_files[name]).Contains($"state_{name}() {{\n  may_set ", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(actions);
        foreach (var name in actions)
        {
            var comment = scripts.First(line => line.StartsWith($"# {name}:", StringComparison.Ordinal) || line.StartsWith($"# {name} ", StringComparison.Ordinal));
            Assert.DoesNotContain(": whether", comment, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Each_function_in_a_condition_is_an_action_or_has_a_test()
    {
        var scripts = string.Join('\n', Directory.GetFiles(NodeScript.Folder, "*.sh").SelectMany(File.ReadLines).Where(line => !line.StartsWith('#')).Select(line => line.Split(" # ")[0]));
        var untested = DefinedIn(scripts).Intersect(Condition.Matches(scripts).Select(m => m.Value), StringComparer.Ordinal).Where(name => !s_files.ContainsKey(name));
        Assert.Equal(Actions.Split(' ', '\n'), untested.Order(StringComparer.Ordinal));
    }

    private static IEnumerable<string> DefinedIn(string script) => Definition.Matches(script).Select(m => m.Value);

    private static Task<string> Try(string shell, string state, string instead = "", string server = RecordedReplies.DefaultServer) =>
        Functions.RunInWorld(shell, server, s_files[state], $"{instead}\nstate_{state}");
}
