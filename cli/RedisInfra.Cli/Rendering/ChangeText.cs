using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>Prints the impact of a plan on each deployment.</summary>
internal static class ChangeText
{
    public static void Write(IAnsiConsole console, IEnumerable<ChangeImpact> impacts)
    {
        foreach (var impact in impacts)
        {
            console.WriteLine();
            console.Write(new Text($"{impact.Deployment}\n"));
            console.Write(new PageWidth(FactGrid.Of(ChangeImpactText.Facts(impact))));
        }
    }
}
