using RedisInfra.Cli.Rendering;

namespace RedisInfra.Cli.Tests.Rendering;

/// <summary>The layout of a table when the output is not a terminal.</summary>
public sealed class PipedTableTests
{
    [Fact]
    public void A_piped_table_stays_aligned_without_trailing_spaces()
    {
        using var output = new StringWriter { NewLine = "\n" };
        var console = new Terminal(output, output, () => null, Interactive: false, Colour: false).Ansi();
        console.Write(FactGrid.Of([("a", "short"), ("bcd", "a longer value")]));
        Assert.Equal("  a    short\n  bcd  a longer value\n", output.ToString().ReplaceLineEndings("\n"));
    }
}
