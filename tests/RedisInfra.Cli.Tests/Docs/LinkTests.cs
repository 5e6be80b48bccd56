using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Every link in the documentation, and every path into it that the product prints, leads to a file and to a heading in it.</summary>
public sealed partial class LinkTests
{
    private const string Index = "docs/README.md";

    public static TheoryData<string> Pages { get; } = [.. Manual.Pages, .. Manual.FilesIn("*.md", "examples", "offline", "templates", "tests/RedisInfra.PulumiBridge", "tests/RedisInfra.Chaos", "tests/cluster")];

    [Theory]
    [MemberData(nameof(Pages))]
    public void A_page_has_no_broken_link(string page) => Assert.Empty(BrokenLinks(page, Repository.Read(page)));

    [Fact]
    public void A_missing_file_and_a_missing_heading_are_found() => Assert.Equal(
        ["docs/none.md", "#none", "CONTRIBUTING.md#none"],
        BrokenLinks("README.md", "[a](docs/none.md) [b](#none) [c](CONTRIBUTING.md#none) [d](#limits) [e](docs) [f](https://example.org)"));

    [Fact]
    public void The_index_lists_every_page()
    {
        var listed = Targets(Repository.Read(Index)).Select(target => $"docs/{target.Split('#')[0]}");

        Assert.Empty(Manual.FilesIn("*.md", "docs/tutorials", "docs/how-to", "docs/reference", "docs/internals").Except(listed, StringComparer.Ordinal));
    }

    [Fact]
    public void Every_path_into_the_docs_that_the_product_names_exists()
    {
        string[] files =
        [
            .. Manual.ProductFiles, .. Manual.FilesIn("*", "pipelines", "templates"), .. Manual.FilesIn("*.txt", "cli/RedisInfra.Cli/Explaining"),
            .. Directory.GetFiles(Repository.Path(""), "Pulumi*.yaml").Select(path => Path.GetFileName(path)),
        ];
        var targets = files.SelectMany(file => NamedPage().Matches(Repository.Read(file))).Select(TargetOf).ToList();

        Assert.Contains("docs/how-to/aks.md#prepare-the-subscription", targets, StringComparer.Ordinal);
        Assert.DoesNotContain(targets, target => !Exists("README.md", target));
    }

    private static string TargetOf(Match match) =>
        match.Groups["path"].Value + (match.Groups["heading"] is { Success: true } heading ? $"#{AnchorOf(heading.Value)}" : "");

    private static IEnumerable<string> Targets(string text) => Link().Matches(Manual.WithoutSamples(text)).Select(link => link.Groups["target"].Value);

    private static IEnumerable<string> BrokenLinks(string page, string text) => Targets(text).Where(target => !Exists(page, target));

    private static bool Exists(string page, string target)
    {
        var parts = target.Split('#');
        var path = Repository.Path(parts[0].Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, parts[0]));
        return Path.Exists(path) && (parts.Length == 1 || Anchors(path).Contains(parts[1], StringComparer.Ordinal));
    }

    private static IEnumerable<string> Anchors(string path) =>
        Manual.WithoutSamples(File.ReadAllText(path)).Split('\n').Where(line => line.StartsWith('#')).Select(line => AnchorOf(line.TrimStart('#').Trim()));

    // GitHub lowers the case, drops punctuation and turns spaces into hyphens.
    private static string AnchorOf(string heading) =>
        string.Concat(heading.ToLowerInvariant().Replace(' ', '-').Where(c => char.IsLetterOrDigit(c) || c is '-' or '_'));

    [GeneratedRegex(@"\]\((?<target>[^):\s]+)\)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Link();

    /// <summary>Matches <c>docs/PAGE.md</c>, with an anchor after it or with <c>`Heading` in</c> before it.</summary>
    [GeneratedRegex(@"(`(?<heading>[A-Z][A-Za-z ]+)` in )?(?<![\w/])(?<path>docs/[a-z0-9/-]+\.md(#[a-z0-9-]+)?)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex NamedPage();
}
