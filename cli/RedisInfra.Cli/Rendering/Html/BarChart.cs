using System.Collections.Immutable;
using System.Xml.Linq;
using static RedisInfra.DayTwo.Figures;

namespace RedisInfra.Cli.Rendering.Html;

/// <summary>Draws memory as horizontal bars, each of which may have a marked part.</summary>
internal static class BarChart
{
    private const int MaxPrefixes = 10;
    private const double BarHeight = 16;

    public static XElement? OfNodes(ImmutableArray<NodeActivity> nodes)
    {
        var bars = nodes.Select(node => new Bar(node.Name, node.Memory, node.FragmentedBytes ?? 0, node.MaxMemory));
        return Of("Memory of each node", [("", "in use"), ("slow", "fragmented")], [.. bars]);
    }

    public static XElement? OfPrefixes(ImmutableArray<PrefixUsage> prefixes)
    {
        var bars = prefixes.Take(MaxPrefixes)
            .Select(prefix => new Bar(prefix.Prefix, prefix.Bytes - prefix.BytesWithoutTtl, prefix.BytesWithoutTtl, Limit: null));
        return Of("Largest prefixes", [("", "with a TTL"), ("slow", "without a TTL")], [.. bars]);
    }

    private static XElement? Of(string title, (string, string)[] legend, List<Bar> bars)
    {
        if (bars.Count == 0)
            return null;
        var largest = bars.Max(bar => Math.Max(bar.Plain + bar.Marked, bar.Limit ?? 1));
        var pixelsPerByte = (RowChart.Right - RowChart.Left) / largest;
        return RowChart.Figure(title, bars.Count, legend, bars.Select((bar, row) => Draw(bar, row, pixelsPerByte)));
    }

    private static XElement[] Draw(Bar bar, int row, double pixelsPerByte)
    {
        var top = RowChart.MiddleOf(row) - (BarHeight / 2);
        var plainWidth = bar.Plain * pixelsPerByte;
        var size = bar.Limit is { } limit ? $"{Bytes(bar.Plain)} of {Bytes(limit)}" : Bytes(bar.Plain + bar.Marked);
        return
        [
            RowChart.Label(row, bar.Label),
            Element.Box("disturbed", RowChart.Left, top, (bar.Limit ?? 0) * pixelsPerByte, BarHeight),
            Element.Box("acknowledged", RowChart.Left, top, plainWidth, BarHeight),
            Element.Box("slow", RowChart.Left + plainWidth, top, Math.Max(0, bar.Marked) * pixelsPerByte, BarHeight),
            Element.Text("label", RowChart.Right + 10, RowChart.MiddleOf(row) + 4, size),
        ];
    }

    private sealed record Bar(string Label, long Plain, long Marked, long? Limit);
}
