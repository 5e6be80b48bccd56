using System.Text;
using System.Text.RegularExpressions;
using RedisInfra.Stacks;

namespace RedisInfra.Cli.Tests.Docs;

/// <summary>Builds the Markdown of a generated page.</summary>
internal sealed partial class ReferencePage
{
    private readonly StringBuilder _text = new();
    private readonly string _toDocs;

    /// <param name="source">Where a contributor changes the page's text.</param>
    /// <param name="toDocs">The path from the page's folder to docs/.</param>
    public ReferencePage(string title, string source, string toDocs = "../")
    {
        _toDocs = toDocs;
        _text.Append("<!-- Generated from ").Append(source).Append(". Do not edit: ACCEPT=1 with GeneratedReferenceTests rewrites it. -->\n\n# ").Append(title).Append('\n');
    }

    public void Add(string paragraph) => _text.Append('\n').Append(WithLinks(paragraph)).Append('\n');

    /// <summary>Adds a table, unless it has no rows.</summary>
    public void AddTable(string[] header, IEnumerable<string[]> rows)
    {
        var lines = rows.Select(Row).ToList();
        if (lines.Count > 0)
            Add(string.Join('\n', [Row(header), $"|{string.Concat(header.Select(_ => "---|"))}", .. lines]));
    }

    /// <summary>Adds a table of an enum's documented values.</summary>
    public void AddValues<T>(string column, Func<T, string> nameOf)
        where T : struct, Enum => AddTable(
        [column, "Meaning"],
        from value in Enum.GetValues<T>()
        let field = typeof(T).GetField(value.ToString())!
        let summary = XmlDocumentationReader.Summary(field)
        where summary.Length > 0
        select new[] { $"`{nameOf(value)}`", string.Join(' ', XmlDocumentationReader.Remarks(field).Prepend(summary)) });

    public override string ToString() => _text.ToString();

    private static string Row(string[] cells) => $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", @"\|", StringComparison.Ordinal)))} |";

    // The product's texts name pages by their path from the repository's root.
    private string WithLinks(string text) => PagePath().Replace(text, "[docs/${page}](" + _toDocs + "${page}${anchor})");

    [GeneratedRegex(@"\bdocs/(?<page>[a-z/-]+\.md)(?<anchor>#[a-z0-9-]+)?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex PagePath();
}
