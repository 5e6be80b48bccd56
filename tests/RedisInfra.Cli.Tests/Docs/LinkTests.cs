using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Every relative link in the documentation leads to a file, and to a heading in it.</summary>
public sealed partial class LinkTests
{
    private static readonly string[] s_folders = ["docs", "examples", "offline", "templates", "tests/RedisInfra.PulumiBridge"];

    public static TheoryData<string> Pages { get; } =
    [
        .. s_folders.SelectMany(folder => Directory.GetFiles(Repository.Path(folder), "*.md", SearchOption.AllDirectories))
            .Concat(Directory.GetFiles(Repository.Path(""), "*.md"))
            .Select(path => Path.GetRelativePath(Repository.Path(""), path))
            .Order(StringComparer.Ordinal),
    ];

    [Theory]
    [MemberData(nameof(Pages))]
    public void A_page_has_no_broken_link(string page) => Assert.Empty(BrokenLinks(Repository.Path(page), Repository.Read(page)));

    [Fact]
    public void A_missing_file_and_a_missing_heading_are_found() => Assert.Equal(
        ["docs/none.md", "#none", "CONTRIBUTING.md#none"],
        BrokenLinks(Repository.Path("README.md"), "[a](docs/none.md) [b](#none) [c](CONTRIBUTING.md#none) [d](#limits) [e](docs) [f](https://example.org)"));

    private static IEnumerable<string> BrokenLinks(string page, string text) =>
        Link().Matches(CodeBlock().Replace(text, "")).Select(link => link.Groups["target"].Value).Where(target => !Exists(page, target));

    private static bool Exists(string page, string target)
    {
        var parts = target.Split('#');
        var path = parts[0].Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, parts[0]);
        return Path.Exists(path) && (parts.Length == 1 || Anchors(path).Contains(parts[1], StringComparer.Ordinal));
    }

    // GitHub lowers the case, drops punctuation and turns spaces into hyphens.
    private static IEnumerable<string> Anchors(string page) =>
        from line in CodeBlock().Replace(File.ReadAllText(page), "").Split('\n')
        where line.StartsWith('#')
        select string.Concat(line.TrimStart('#').Trim().ToLowerInvariant().Replace(' ', '-').Where(c => char.IsLetterOrDigit(c) || c is '-' or '_'));

    [GeneratedRegex(@"\]\((?<target>[^):\s]+)\)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Link();

    [GeneratedRegex("```.*?```", RegexOptions.Singleline, matchTimeoutMilliseconds: 5000)]
    private static partial Regex CodeBlock();
}
