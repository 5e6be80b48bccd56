using System.Collections.Immutable;

namespace RedisInfra.Cli.Rendering;

/// <summary>A table of evidence, for both the terminal and the HTML page.</summary>
/// <param name="Note">How the figures were taken, or what is left out.</param>
internal sealed record EvidenceTable(
    string Title, string? Note, ImmutableArray<(string Title, bool IsNumber)> Columns, ImmutableArray<string[]> Rows)
{
    /// <summary>Builds a table of the first items, without the columns that are empty in all of them.</summary>
    public static EvidenceTable Of<T>(string title, IReadOnlyList<T> items, int maxRows, params Column<T>[] columns)
    {
        var shown = items.Take(maxRows).ToList();
        var filled = Array.FindAll(columns, column => shown.Exists(item => !string.IsNullOrEmpty(column.Cell(item))));
        return new(
            title,
            shown.Count < items.Count ? $"{shown.Count} of {Figures.Number(items.Count)}" : null,
            [.. filled.Select(column => (column.Title, column.IsNumber))],
            [.. shown.Select(item => Array.ConvertAll(filled, column => column.Cell(item) ?? ""))]);
    }

    internal sealed record Column<T>(string Title, Func<T, string?> Cell, bool IsNumber = false);
}
