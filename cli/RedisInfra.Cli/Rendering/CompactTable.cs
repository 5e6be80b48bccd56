using Spectre.Console;
using Spectre.Console.Rendering;

namespace RedisInfra.Cli.Rendering;

/// <summary>A table that leaves out empty columns, and can give up optional columns to fit a width.</summary>
internal sealed class CompactTable
{
    private const int Gap = 1;

    private readonly List<Column> _columns = [];

    private int Width => _columns.Sum(column => column.Cells.Max(cell => cell.Text.Length) + Gap) - Gap;

    /// <summary>Adds a left-aligned column, unless it is empty.</summary>
    public void AddText(string title, IEnumerable<TableCell> cells) => Add(title, cells, Justify.Left);

    /// <summary>Adds a right-aligned column, unless it is empty.</summary>
    public void AddNumbers(string title, IEnumerable<TableCell> cells) => Add(title, cells, Justify.Right);

    public bool Has(string title) => _columns.Exists(column => column.Title == title);

    /// <summary>Removes the optional columns in their order, until the table fits.</summary>
    public void Fit(int width, params IEnumerable<string> optionalTitles)
    {
        foreach (var title in optionalTitles)
        {
            if (Width > width)
                _columns.RemoveAll(column => column.Title == title);
        }
    }

    public IRenderable Draw()
    {
        if (_columns.Count == 0)
            return new Rows();

        var grid = new Grid();
        foreach (var column in _columns)
        {
            var gap = column == _columns[^1] ? 0 : Gap;
            grid.AddColumn(new GridColumn().NoWrap().Padding(0, 0, gap, 0).Alignment(column.Alignment));
        }

        for (var row = 0; row < _columns[0].Cells.Count; row++)
            grid.AddRow([.. _columns.Select(column => new Text(column.Cells[row].Text, Style.Parse(column.Cells[row].Style)))]);
        return grid;
    }

    private void Add(string title, IEnumerable<TableCell> cells, Justify alignment)
    {
        var body = cells.ToList();
        if (body.Exists(cell => !cell.IsBlank))
            _columns.Add(new(title, [title, .. body], alignment));
    }

    /// <param name="Cells">The title, and then one cell for each row.</param>
    private sealed record Column(string Title, List<TableCell> Cells, Justify Alignment);
}
