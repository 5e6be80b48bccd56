using System.Xml.Linq;

namespace RedisInfra.Cli.Rendering.Html;

/// <summary>The layout that the charts of a diagnosis share: one labelled row for each item, and a legend.</summary>
internal static class RowChart
{
    public const double Left = 230;
    public const double Right = 900;
    public const double RowHeight = 26;

    private const double Width = 1024;
    private const int MaxLabelLength = 34;

    /// <summary>Returns the vertical middle of a row.</summary>
    public static double MiddleOf(int row) => (row + 0.5) * RowHeight;

    public static XElement Label(int row, string text)
    {
        var shortened = text.Length > MaxLabelLength ? $"{text[..(MaxLabelLength - 1)]}…" : text;
        return Element.Text("node", Left - 10, MiddleOf(row) + 4, shortened);
    }

    public static XElement Figure(string title, int rows, (string Style, string Meaning)[] legend, params object?[] content)
    {
        var keys = legend.Select(key => new object[] { Element.Of("span", $"key {key.Style}"), key.Meaning });
        var chart = Element.Of("svg", "timeline",
            Element.Attribute("viewBox", $"0 0 {Element.Number(Width)} {Element.Number(rows * RowHeight)}"),
            Element.Attribute("role", "img"),
            Element.Attribute("aria-label", title),
            content);
        return Element.Section(title, Element.Of("p", "note", keys), Element.Of("div", "wide", chart));
    }
}
