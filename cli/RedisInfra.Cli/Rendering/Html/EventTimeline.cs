using System.Globalization;
using System.Xml.Linq;

namespace RedisInfra.Cli.Rendering.Html;

/// <summary>Draws the last day's role changes, restarts, slow commands and stalls, with one row for each node.</summary>
internal static class EventTimeline
{
    private const double MarkWidth = 4;

    private static readonly TimeSpan s_longestSpan = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_margin = TimeSpan.FromSeconds(10);

    private static readonly (string, string)[] s_legend =
    [
        ("failed", "unplanned role change, restart or silent node"),
        ("planned", "planned"),
        ("slow", "slow command, latency event or logged fault"),
    ];

    public static XElement? Of(DeploymentEvidence deployment, DateTimeOffset now)
    {
        var spans = SpansOf(deployment, now).Where(span => now - span.End <= s_longestSpan).ToList();
        if (spans.Count == 0)
            return null;
        var from = spans.Min(span => span.Start) - s_margin;
        var to = spans.Select(span => span.End).Append(now).Max();
        var scale = new TimeScale(from.ToUnixTimeMilliseconds(), to.ToUnixTimeMilliseconds(), RowChart.Left, RowChart.Right);
        var nodes = deployment.Nodes.Select(node => node.Name).Union(spans.Select(span => span.Node), StringComparer.Ordinal).ToList();
        return RowChart.Figure(
            "Timeline (UTC)",
            nodes.Count + 1,
            s_legend,
            scale.Ticks.Select(tick => Tick(scale, tick, nodes.Count)),
            nodes.Select(Row),
            spans.Select(span => Draw(span, scale, nodes.IndexOf(span.Node))));
    }

    private static IEnumerable<Span> SpansOf(DeploymentEvidence deployment, DateTimeOffset now) =>
    [
        .. from node in deployment.Status.Nodes
           where node.Role is null
           let since = deployment.Events.LastOrDefault(each => each.Replaced == node.Name || each.Node == node.Name)
           select new Span(node.Name, since?.Replaced == node.Name ? since.At : now, now, "failed", $"{node.Name} does not answer"),
        .. from fault in deployment.Faults
           select new Span(fault.Node, fault.At, fault.At, "slow", $"{fault.Node} {FaultMeaning.Of(fault).Happened}"),
        .. from command in deployment.SlowCommands
           select new Span(command.Node, command.At.AddMilliseconds(-command.Milliseconds), command.At, "slow", command.Sentence),
        .. from stall in deployment.LatencyEvents
           let text = $"{stall.Kind} took {Figures.Milliseconds(stall.Milliseconds)}"
           select new Span(stall.Node, stall.At.AddMilliseconds(-stall.Milliseconds), stall.At, "slow", text),
        .. from happened in deployment.Events
           let style = EventText.IsPlanned(happened.Cause) ? "planned" : "failed"
           let text = $"{happened.Node} {EventText.Of(happened.Kind)}, because {EventText.Because(happened.Cause)}"
           select new Span(happened.Node, happened.At, happened.At, style, text),
    ];

    private static XElement[] Row(string node, int row) =>
    [
        RowChart.Label(row, node),
        Element.Line("axis", RowChart.Left, RowChart.MiddleOf(row), RowChart.Right, RowChart.MiddleOf(row)),
    ];

    private static XElement[] Tick(TimeScale scale, double tick, int rows)
    {
        var x = scale.X(tick);
        var time = DateTimeOffset.FromUnixTimeMilliseconds((long)tick).ToString("HH:mm:ss", CultureInfo.InvariantCulture);
        return [Element.Line("grid", x, 0, x, rows * RowChart.RowHeight), Element.Text("tick", x, RowChart.MiddleOf(rows) + 4, time)];
    }

    private static XElement Draw(Span span, TimeScale scale, int row)
    {
        var left = scale.X(span.Start.ToUnixTimeMilliseconds());
        var width = Math.Max(MarkWidth, scale.X(span.End.ToUnixTimeMilliseconds()) - left);
        var height = span.Style is "slow" ? 10 : 20;
        var box = Element.Box(span.Style, left, RowChart.MiddleOf(row) - (height / 2.0), width, height);
        box.Add(Element.Of("title", "", $"{Figures.Time(span.End)}: {span.Text}"));
        return box;
    }

    private sealed record Span(string Node, DateTimeOffset Start, DateTimeOffset End, string Style, string Text);
}
