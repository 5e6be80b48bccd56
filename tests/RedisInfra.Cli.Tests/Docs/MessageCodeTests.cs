using System.Text.RegularExpressions;
using RedisInfra.Cli.Explaining;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>The files in <c>cli/RedisInfra.Cli/Explaining</c> explain exactly the codes that the product prints.</summary>
public sealed partial class MessageCodeTests
{
    private static readonly string s_source = string.Join('\n', Manual.ProductFiles.SelectMany(file => Repository.Read(file).Split('\n')).Where(line => !IsComment(line)));

    private static readonly List<string> s_explained = [.. CodeExplanation.OfMessages.SelectMany(explanation => explanation.Codes)];

    // These stand in brackets in messages or markup, and are not codes.
    private static readonly string[] s_placeholders = ["secret", "fingerprint", "revision"];

    // UsersCheck joins these from two parts.
    private static readonly string[] s_composed = ["login-allowed", "login-denied", "dry-run-allowed", "dry-run-denied"];

    [Fact]
    public void Every_code_is_explained()
    {
        // The snapshots also show codes that reach their message as a plain argument.
        var snapshots = Manual.FilesIn("*.messages.txt", "tests").Select(Repository.Read);
        var printed = CodeInSource().Matches(s_source).Concat(snapshots.SelectMany(text => CodeAtEndOfLine().Matches(text)))
            .Select(match => match.Groups["code"].Value).Except(s_placeholders, StringComparer.Ordinal).ToList();

        Assert.Contains("stack-locked", printed, StringComparer.Ordinal);
        Assert.Equal("", string.Join(", ", printed.Except(s_explained, StringComparer.Ordinal)));
    }

    [Fact]
    public void Every_explained_code_is_in_the_source()
    {
        var words = Word().Matches(s_source).Select(match => match.Value);

        Assert.Equal("", string.Join(", ", s_explained.Except(words.Concat(s_composed), StringComparer.Ordinal)));
    }

    [Fact]
    public void No_code_is_explained_twice() => Assert.Distinct(s_explained, StringComparer.Ordinal);

    [Fact]
    public void Exactly_the_rules_for_Azure_are_explained() => Assert.Equal(
        RuleNumber().Matches(s_source).Select(match => match.Groups["number"].Value).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal),
        CodeExplanation.OfAzureRules.SelectMany(explanation => explanation.Codes).Order(StringComparer.Ordinal));

    [Fact]
    public void Every_code_that_the_documentation_names_exists()
    {
        var named = Manual.Pages.SelectMany(page => CodeInText().Matches(Repository.Read(page))).Select(match => match.Groups["code"].Value).ToList();

        Assert.NotEmpty(named);
        Assert.Equal("", string.Join(", ", named.Except(s_explained.Concat(s_placeholders), StringComparer.Ordinal)));
    }

    private static bool IsComment(string line) => line.TrimStart() is ['/', '/', ..] or ['#', ..] or ['-', '-', ' ', ..];

    /// <summary>Matches a code at the end of a string, and one that is given to an error or to a constant for codes.</summary>
    [GeneratedRegex("""( |\)|")\[(?<code>[a-z]+(-[a-z]+)*)\](:?["']|\\n|\$NL)|([cC]ode( =|:) |\.(Usage|Failed)\(\s*)"(?<code>[a-z]+(-[a-z]+)*)["]""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CodeInSource();

    [GeneratedRegex(@" \[(?<code>[a-z]+(-[a-z]+)*)\]($|\\n)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CodeAtEndOfLine();

    [GeneratedRegex(@"`\[(?<code>[a-z]+(-[a-z]+)+)\]`", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CodeInText();

    [GeneratedRegex("[a-z]+(-[a-z]+)*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Word();

    [GeneratedRegex("""["(](?<number>[AMRK][0-9]{1,2})[")]""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex RuleNumber();
}
