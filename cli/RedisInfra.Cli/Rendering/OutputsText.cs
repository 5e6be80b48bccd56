using System.Text.Json.Nodes;
using Spectre.Console;

namespace RedisInfra.Cli.Rendering;

/// <summary>Formats the deployments' outputs as text, or as the JSON that docs/reference/formats.md specifies.</summary>
internal static class OutputsText
{
    public const int Schema = 1;

    private static readonly string[] s_monitoring = ["prometheus", "dashboard"];

    /// <param name="failures">What went wrong in the last run.</param>
    public static JsonObject Json(string stack, JsonObject outputs, IReadOnlyCollection<string> failures)
    {
        var json = new JsonObject
        {
            ["schema"] = Schema,
            ["stack"] = stack,
            ["deployments"] = outputs["deployments"]?.DeepClone() ?? new JsonObject(),
        };
        foreach (var name in s_monitoring.Where(outputs.ContainsKey))
            json[name] = outputs[name]!.DeepClone();
        if (failures.Count > 0)
            json["failures"] = new JsonArray([.. failures.Select(f => JsonValue.Create(f))]);
        return json;
    }

    public static void Write(IAnsiConsole console, JsonObject outputs)
    {
        var table = new Table().Border(TableBorder.None)
            .AddColumns(new TableColumn("Deployment").NoWrap(), new TableColumn("Topology").NoWrap(), new TableColumn("Platform").NoWrap())
            .AddColumn("Endpoints");
        foreach (var (name, node) in outputs["deployments"] as JsonObject ?? [])
        {
            var endpoints = (node!["endpoints"] as JsonObject ?? [])
                .Where(e => e.Value is JsonArray { Count: > 0 })
                .Select(e => $"{e.Key} {string.Join(' ', ((JsonArray)e.Value!).Select(a => (string?)a))}");
            table.AddRow(Cell(name), Cell((string?)node["topology"]), Cell((string?)node["platform"]), Cell(string.Join(", ", endpoints)));
        }

        console.Write(new PageWidth(table));
        if ((string?)outputs["dashboard"] is { } dashboard)
            console.Write(new Text($"Dashboard: {dashboard}\n"));
    }

    /// <summary>Prints one <c>path = value</c> line per output. The fault injection commands under <c>control</c> are left out, because they are for scripts.</summary>
    public static void WriteAll(TextWriter output, JsonObject outputs)
    {
        var ofDeployments = Leaves("", outputs["deployments"]).Where(leaf => !leaf.Path.Contains(".control.", StringComparison.Ordinal));
        var ofMonitoring = s_monitoring.SelectMany(name => Leaves(name, outputs[name]));
        foreach (var (path, value) in ofDeployments.Concat(ofMonitoring))
        {
            var mayDifferNow = path.EndsWith("].role", StringComparison.Ordinal) && value is "primary" or "replica";
            output.WriteLine($"{path} = {value}{(mayDifferNow ? " (planned)" : "")}");
        }
    }

    private static IEnumerable<(string Path, string Value)> Leaves(string path, JsonNode? node) => node switch
    {
        null => [],
        JsonObject map => map.SelectMany(m => Leaves(path.Length == 0 ? m.Key : $"{path}.{m.Key}", m.Value)),
        JsonArray list when list.All(item => item is JsonValue) => [(path, string.Join(' ', list.Select(item => item!.ToString())))],
        JsonArray list => list.SelectMany((item, index) => Leaves($"{path}[{index}]", item)),
        _ => [(path, node.ToString())],
    };

    private static Text Cell(string? text) => new(text ?? "");
}
