using Spectre.Console;
using Spectre.Console.Rendering;

namespace RedisInfra.Cli.Rendering;

/// <summary>Wraps its content at 100 columns, even in a wider terminal or a pipe.</summary>
internal sealed class PageWidth(IRenderable content) : Renderable
{
    private const int Columns = 100;

    /// <summary>Returns the columns that tables may use on this console.</summary>
    public static int Of(IAnsiConsole console) => Math.Min(Columns, console.Profile.Width);

    protected override Measurement Measure(RenderOptions options, int maxWidth) => content.Measure(options, Math.Min(Columns, maxWidth));

    protected override IEnumerable<Segment> Render(RenderOptions options, int maxWidth) => content.Render(options, Math.Min(Columns, maxWidth));
}
