namespace RedisInfra.Cli.Rendering;

/// <summary>One cell of a <see cref="CompactTable"/>.</summary>
/// <param name="Style">A Spectre style, such as <c>red</c>.</param>
internal sealed record TableCell(string Text, string Style = "default")
{
    /// <summary>Whether the cell is empty, or has only the dash that stands for a missing measurement.</summary>
    public bool IsBlank => Text is "" or "-";

    public static implicit operator TableCell(string? text) => new(text ?? "");
}
