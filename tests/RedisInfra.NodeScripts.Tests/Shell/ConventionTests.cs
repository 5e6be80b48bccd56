using System.Text.RegularExpressions;

namespace RedisInfra.NodeScripts.Tests;

/// <summary>The conventions of docs/internals/node-scripts.md that ShellCheck does not know.</summary>
public sealed partial class ConventionTests
{
    private static readonly string[] s_entryPoints = ["node.sh", "all.sh", "mounted-reconciler.sh", "diagnose.sh", "rehearse.sh"];
    private static readonly string s_loaders = Topology.NodeScripts.All["all.sh"] + Topology.NodeScripts.All["reconciler.sh"];

    [GeneratedRegex(@"^(?<name>\w+)\(\) [{(](?<body>\n(.*\n)*?[})]| .*)$", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Function { get; }

    // $name, ${name} or a name in arithmetic. In a sed program, $p is not a variable.
    [GeneratedRegex(@"(?<=\$\{?#?)(?!p')[a-z]\w*|(?<=\$\(\([-+*/%( \w]*)\b[a-z]\w*", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex LowerCaseVariable { get; }

    [GeneratedRegex(@"(?<=^  local (.* )?)\w+", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex LocalVariable { get; }

    private static List<Match> AllFunctions { get; } = [.. Topology.NodeScripts.All.Values.SelectMany(script => Function.Matches(script))];

    [Fact]
    public void Every_lower_case_variable_is_local_to_its_function()
    {
        Assert.True(AllFunctions.Count > 300, $"found only {AllFunctions.Count} functions");
        Assert.Empty(AllFunctions.SelectMany(SharedLowerCaseVariables));
    }

    [Fact]
    public void A_variable_without_a_declaration_is_found() =>
        Assert.Equal(["f: b", "f: c"], SharedLowerCaseVariables(Function.Match("f() {\n  local a\n  echo \"$a ${b-} $((1 + c)) $D\"\n}\n")));

    [Fact]
    public void No_script_finds_a_field_of_INFO_with_a_pattern()
    {
        var fields = RecordedReplies.Text("orphan").Split('\n').Select(line => line.Split(':')).Where(parts => parts.Length > 1).Select(parts => parts[0]);
        Assert.Empty(
            from name in fields
            from script in Topology.NodeScripts.All
            where script.Value.Contains($"*{name}:", StringComparison.Ordinal) || script.Value.Contains($"*\"{name}:", StringComparison.Ordinal)
            select $"{script.Key}: {name}");
    }

    [Theory]
    [InlineData(@"REPLICAOF|SLAVEOF|(CLUSTER|SENTINEL) FAILOVER|FAILOVER (TO|ABORT)|CLUSTER REPLICATE|__sentinel__:hello|IS-MASTER-DOWN|\b(make_primary|change_role)\b", "handover")]
    [InlineData("SET min-replicas-to-write", "write-gate")]
    public void Only_its_owner_changes_a_role_or_the_write_gate(string commands, string owner)
    {
        var senders = Topology.NodeScripts.All
            .Where(script => Regex.IsMatch(script.Value, $"^(?! *#).*({commands})", RegexOptions.Multiline, TimeSpan.FromSeconds(10)))
            .Select(script => script.Key)
            .ToList();
        Assert.NotEmpty(senders);
        Assert.All(senders, file => Assert.StartsWith(owner, file, StringComparison.Ordinal));
    }

    [Fact]
    public void No_function_is_defined_twice() =>
        Assert.Distinct(AllFunctions.Select(function => function.Groups["name"].Value), StringComparer.Ordinal);

    [Fact]
    public void The_loader_includes_every_file_that_is_not_an_entry_point() => Assert.All(
        Topology.NodeScripts.All.Keys.Except(s_entryPoints, StringComparer.Ordinal),
        file => Assert.Contains($". \"$SCRIPTS/{file}\"\n", s_loaders, StringComparison.Ordinal));

    private static IEnumerable<string> SharedLowerCaseVariables(Match function)
    {
        var body = function.Groups["body"].Value;
        var used = LowerCaseVariable.Matches(body).Select(variable => variable.Value);
        var declared = LocalVariable.Matches(body).Select(variable => variable.Value);
        return used.Except(declared, StringComparer.Ordinal).Select(variable => $"{function.Groups["name"].Value}: {variable}");
    }
}
