using System.Text.RegularExpressions;

namespace RedisInfra.Topology.Tests;

/// <summary>C# and <c>diagnose.sh</c> are built from one table of phrases.</summary>
public sealed class LogPhrasesTests
{
    private static readonly Dictionary<string, LogPhrase> s_rows =
        typeof(LogPhrases).GetFields().ToDictionary(row => row.Name, row => (LogPhrase)row.GetValue(null)!, StringComparer.Ordinal);

    [Theory]
    [InlineData("1:M # Redis 8.8.0 crashed by signal: 11, si_code: 1", true, false)]
    [InlineData("1:M # === ASSERTION FAILED ===", true, false)]
    [InlineData("1:M # Out Of Memory allocating 1024 bytes!", true, false)]
    [InlineData("1:M # Error writing to the AOF file: No space left on device", false, true)]
    [InlineData("1:M # Short write while writing to the AOF file", false, true)]
    [InlineData("1:M # Can't save in background: fork: Cannot allocate memory", false, false)]
    [InlineData("1:M # bind: Address already in use", false, false)]
    public void A_line_has_only_the_phrases_of_its_own_failure(string line, bool isCrash, bool isFullDisk) =>
        Assert.Equal((isCrash, isFullDisk), (LogPhrases.Crash.IsIn(line), LogPhrases.DiskFull.IsIn(line)));

    [Fact]
    public void Every_row_is_given_a_meaning_by_the_script_or_by_CSharp()
    {
        var files = Directory.EnumerateFiles(Repository.Path("components"), "*.cs", SearchOption.AllDirectories);
        var code = files.Select(File.ReadAllText).Where(text => text.Contains(nameof(LogPhrases), StringComparison.Ordinal));
        var users = string.Concat(code) + NodeScripts.Read(typeof(NodeScripts).Assembly)[NodeScripts.Diagnosis];

        Assert.All(s_rows.Keys, row => Assert.Matches($@"@{row}@|LogPhrases\.{row}\b", users));
    }

    [Fact]
    public void A_script_cannot_name_a_row_that_does_not_exist() =>
        Assert.Throws<InvalidOperationException>(() => LogPhrases.FillIn("@DiskFul@) ;;"));

    [Fact, Runs(Needs.Linux)]
    public async Task A_shell_finds_the_same_lines_in_the_logs_of_real_servers()
    {
        var logs = Directory.GetFiles(Repository.Path("tests/RedisInfra.Operations.Tests/Events/Logs"));
        var lines = logs.SelectMany(File.ReadLines).ToList();
        var expected = lines.SelectMany(line => s_rows.Where(row => row.Value.IsIn(line)).Select(row => $"{row.Key} {line}")).ToList();

        Assert.NotEmpty(expected);
        Assert.Equal(expected, await FindInShellAsync(s_rows, lines));
    }

    [Theory, Runs(Needs.Linux)]
    [InlineData("[ab] * ?", "x [ab] * ? y", "a x y")]
    [InlineData("it's $HOME `id` \"\\", "so it's $HOME `id` \"\\", "it's")]
    [InlineData("$HOME | a) b", "$HOME | a) b", "a")]
    [InlineData("first...second", "first and second", "second and first")]
    [InlineData("aba...aba", "abaaba", "ababa")]
    public async Task A_wording_is_only_text_to_the_shell(string wording, string found, string other)
    {
        var phrase = new LogPhrase(wording);

        Assert.Equal([found], new[] { found, other }.Where(phrase.IsIn));
        Assert.Equal([$"Row {found}"], await FindInShellAsync([new("Row", phrase)], [found, other]));
    }

    /// <summary>Returns a row's name and a line for each match.</summary>
    private static async Task<string[]> FindInShellAsync(IEnumerable<KeyValuePair<string, LogPhrase>> rows, IEnumerable<string> lines)
    {
        var cases = rows.Select(row => $"case $line in {row.Value.ShellPatterns}) printf '%s\\n' \"{row.Key} $line\" ;; esac");
        var run = await ChildProcess.RunAsync(["sh", "-euc", $"for line; do {string.Join('\n', cases)}; done", "sh", .. lines]);
        return run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
