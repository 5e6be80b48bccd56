using System.CommandLine;
using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Tests.Commands;

/// <summary>Every command and option in the documentation exists.</summary>
public sealed partial class DocumentedCommandTests
{
    public static TheoryData<string> Files { get; } = [.. DocumentedFiles().Select(path => Path.GetRelativePath(Repository.Path(""), path))];

    [Theory, MemberData(nameof(Files))]
    public void Documented_commands_and_options_exist(string file) =>
        Assert.Empty(CommandPattern().Matches(Repository.Read(file)).SelectMany(command => UnknownWords(command.Value)));

    [Fact]
    public void An_unknown_command_or_option_is_detected() =>
        Assert.Equal(["config sett", "up --no-such"], UnknownWords("redisinfra config sett a b").Concat(UnknownWords("redisinfra up --stack dev --no-such | tee log")));

    private static IEnumerable<string> DocumentedFiles() =>
    [
        .. Directory.GetFiles(Repository.Path("docs"), "*.md", SearchOption.AllDirectories),
        Repository.Path("README.md"),
        .. Directory.GetFiles(Repository.Path("pipelines")),
        .. Directory.GetFiles(Repository.Path("examples"), "README.md", SearchOption.AllDirectories),
    ];

    private static IEnumerable<string> UnknownWords(string command)
    {
        Command at = CommandTree.Create();
        var path = "";
        foreach (var word in Word().Matches(command).Select(m => m.Value).Skip(1).TakeWhile(w => w is not ("--" or "|" or "#" or "&&" or ">")))
        {
            if (word.StartsWith("--", StringComparison.Ordinal))
            {
                var name = word.Split('=')[0];
                if (name is not "--help" && !at.Options.Any(o => o.Name == name || o.Aliases.Contains(name)))
                    yield return $"{path} {name}";
            }
            else if (at.Subcommands.FirstOrDefault(c => c.Name == word) is { } below)
            {
                (at, path) = (below, $"{path} {word}".Trim());
            }
            else if (at.Subcommands.Count > 0)
            {
                yield return $"{path} {word}".Trim();
                yield break;
            }
        }
    }

    /// <summary>Matches a command in a code block or in backticks.</summary>
    [GeneratedRegex(@"(?<=^\s*(\$ |(- )?(run|bash): )?|[|`(] *)(\./)?redisinfra [a-z][^`\n]*", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 5000)]
    private static partial Regex CommandPattern();

    [GeneratedRegex(@"[^\s`)]+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Word();
}
