using RedisInfra.Cli.Changes;
using RedisInfra.Engine.Core;
using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>Prints a plan on the terminal.</summary>
internal static class PlanText
{
    public static void Write(IAnsiConsole console, Plan plan, PlanOutline outline)
    {
        var byDeployment = plan.Changes.ToLookup(outline.DeploymentOf, StringComparer.Ordinal);
        foreach (var changes in byDeployment.Where(group => group.Key is not null).OrderBy(group => group.Key, StringComparer.Ordinal))
            WriteDeployment(console, outline, changes.Key!, [.. changes]);
        foreach (var operation in byDeployment[null])
            WriteResource(console, outline, operation);

        var hint = plan.Changes.Any(outline.IsRoutine) ? " (--show-resources lists the resources)" : "";
        console.MarkupLine(Markup.Escape($"Plan: {Summary(plan)}{hint}"));
    }

    /// <summary>Prints a resource's drift, indented below the resource.</summary>
    public static void WriteDifference(IAnsiConsole console, Operation operation)
    {
        foreach (var line in operation.Difference?.Split('\n') ?? [])
            console.MarkupLine($"            {Markup.Escape(line)}");
    }

    /// <summary>Returns the number of resources for each kind of operation, as text.</summary>
    public static string Summary(Plan plan) =>
        DisplayText.Counts(plan.Count, kind => kind == OperationKind.Same ? "unchanged" : $"to {DisplayText.Of(kind)}", "nothing to do");

    private static void WriteDeployment(IAnsiConsole console, PlanOutline outline, string deployment, List<Operation> changes)
    {
        var shown = changes.FindAll(operation => !outline.IsRoutine(operation));
        if (shown.Count == 0)
            WriteLine(console, OperationKind.Update, $"deployment {deployment}, but none of its nodes", losesData: false);

        // A node that has drifted gets its own line, with the difference below it.
        var nodes = shown.FindAll(operation => outline.IsNode(operation) && operation.Difference is null);
        if (outline.KindOf(deployment) is not OperationKind.Update and var kind)
        {
            WriteLine(console, kind, $"deployment {deployment}: {NamesOf(nodes)}", nodes.Exists(node => node.LosesData));
        }
        else
        {
            foreach (var alike in nodes.GroupBy(node => (node.Kind, node.LosesData)))
                WriteLine(console, alike.Key.Kind, $"{(alike.Count() == 1 ? "node" : "nodes")} {NamesOf(alike)}", alike.Key.LosesData);
        }

        foreach (var operation in shown.Except(nodes))
            WriteResource(console, outline, operation);
    }

    private static string NamesOf(IEnumerable<Operation> nodes) =>
        string.Join(", ", nodes.Select(node => node.Resource.Name).Order(StringComparer.Ordinal));

    private static void WriteResource(IAnsiConsole console, PlanOutline outline, Operation operation)
    {
        var changed = operation.Kind is OperationKind.Update or OperationKind.Replace && operation.Changed.Length > 0
            ? $" ({string.Join(", ", operation.Changed)})"
            : "";
        WriteLine(console, operation.Kind, outline.LabelOf(operation) + changed, operation.LosesData);
        WriteDifference(console, operation);
    }

    private static void WriteLine(IAnsiConsole console, OperationKind kind, string subject, bool losesData)
    {
        var action = new Markup($"[{DisplayText.Colour(kind)}]{DisplayText.Mark(kind)} {DisplayText.Of(kind)}[/]");
        var loss = losesData ? " [red]with the stored data[/]" : "";
        var line = new Grid()
            .AddColumn(new GridColumn().Width("± replace".Length).NoWrap().Padding(2, 0, 1, 0))
            .AddColumn(new GridColumn().Padding(0, 0, 0, 0))
            .AddRow(action, new Markup(Markup.Escape(subject) + loss));
        console.Write(new PageWidth(line));
    }
}
