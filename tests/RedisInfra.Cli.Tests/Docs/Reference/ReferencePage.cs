using System.Text;
using System.Text.RegularExpressions;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Builds the Markdown of a generated page in docs/reference.</summary>
internal sealed partial class ReferencePage
{
    private readonly StringBuilder _text = new();

    /// <param name="source">Where a contributor changes the page's text.</param>
    public ReferencePage(string title, string source) =>
        _text.Append("<!-- Generated from ").Append(source).Append(". Do not edit: ACCEPT=1 with GeneratedReferenceTests rewrites it. -->\n\n# ").Append(title).Append('\n');

    public void Add(string paragraph) => _text.Append('\n').Append(WithLinks(paragraph)).Append('\n');

    /// <summary>Adds a table, unless it has no rows.</summary>
    public void AddTable(string[] header, IEnumerable<string[]> rows)
    {
        var lines = rows.Select(Row).ToList();
        if (lines.Count > 0)
            Add(string.Join('\n', [Row(header), $"|{string.Concat(header.Select(_ => "---|"))}", .. lines]));
    }

    public override string ToString() => _text.ToString();

    private static string Row(string[] cells) => $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", @"\|", StringComparison.Ordinal)))} |";

    // The product's texts name pages by their path from the repository's root.
    private static string WithLinks(string text) => PagePath().Replace(text, "[docs/${page}](../${page}${anchor})");

    [GeneratedRegex(@"\bdocs/(?<page>[a-z/-]+\.md)(?<anchor>#[a-z-]+)?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex PagePath();
}
