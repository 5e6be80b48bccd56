using System.Text.RegularExpressions;
using RedisInfra.NodeScripts.Tests.Support;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>Runs the tests of the node scripts' predicates, which are the functions <c>state_NAME</c> in <c>States/</c>.</summary>
[Runs(Needs.OnlyCpu)]
public sealed partial class StateTests
{
    private static readonly Dictionary<string, string> s_files = (
        from file in Directory.GetFiles(Functions.StatesFolder)
        from name in DefinedIn(File.ReadAllText(file))
        where name.StartsWith("state_", StringComparison.Ordinal)
        select KeyValuePair.Create(name["state_".Length..], file)).ToDictionary(StringComparer.Ordinal);

    public static TheoryData<string> States => [.. s_files.Keys];

    [GeneratedRegex(@"^\w+(?=\(\))", RegexOptions.Multiline, 10_000)]
    private static partial Regex Definition { get; }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(States))]
    public async Task Each_predicate_passes_its_test_under_every_shell(string state)
    {
        foreach (var (shell, server) in Functions.ShellsWithServers)
            Assert.Equal((shell, ""), (shell, await Try(shell, state, server: server)));
    }

    [Theory, Runs(Tier.Thorough, Needs.Redis)]
    [MemberData(nameof(States))]
    public async Task A_predicate_test_fails_for_a_constant_function(string state)
    {
        Assert.Contains($"{state} shouldn't hold", await Try("sh", state, $"{state}() {{ true; }}"), StringComparison.Ordinal);
        Assert.Contains($"{state} should hold", await Try("sh", state, $"{state}() {{ false; }}"), StringComparison.Ordinal);
    }

    [Theory, Runs(Needs.Redis, "busybox")]
    [MemberData(nameof(Functions.Shells), MemberType = typeof(Functions))]
    public async Task A_predicate_test_fails_if_the_predicate_changes_a_variable(string shell) =>
        Assert.Contains("link_is_up changed PEERS", await Try(shell, "link_is_up", "link_is_up() { PEERS=c:1; [ \"$1\" = master_link_status:up ]; }"), StringComparison.Ordinal);

    private static IEnumerable<string> DefinedIn(string script) => Definition.Matches(script).Select(m => m.Value);

    private static Task<string> Try(string shell, string state, string instead = "", string server = RecordedReplies.DefaultServer) =>
        Functions.RunInWorld(shell, server, s_files[state], $"{instead}\nstate_{state}");
}
