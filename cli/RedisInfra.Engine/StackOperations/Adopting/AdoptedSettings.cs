using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Engine;

/// <summary>The settings of a deployment that are taken from a running server, and warnings about what is left out.</summary>
internal sealed class AdoptedSettings
{
    private readonly HashSet<string> _leftOut = new(StringComparer.Ordinal);

    public JsonObject Root { get; } = [];

    public List<string> Warnings { get; } = [];

    /// <summary>Returns a directive's value as a number if it is one, so that the stack file needs no quotes.</summary>
    public static JsonNode ValueOf(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? JsonValue.Create(number) : JsonValue.Create(text);

    public static string DescribeChange(string name, string from, string to)
    {
        static string Shown(string value) => value.Length == 0 ? "\"\"" : value;

        return $"`{name} {Shown(from)}` becomes `{Shown(to)}`";
    }

    /// <summary>Returns whether validation has refused the setting, so that it has a warning already.</summary>
    public bool WasLeftOut(string path) => _leftOut.Contains(path);

    /// <param name="path">A setting's path, in which no name has a dot.</param>
    public void Set(string path, JsonNode? value)
    {
        var names = path.Split('.');
        GroupAt(names[..^1])[names[^1]] = value;
    }

    public JsonObject GroupAt(params string[] names) => names.Aggregate(Root, (group, name) => (group[name] ??= new JsonObject()).AsObject());

    public void Warn(string message, string code = "not-carried-over") => Warnings.Add(MessageCode.Append(message, code));

    /// <summary>Leaves out each setting that an error names, and warns of it. Returns false if the errors name none.</summary>
    /// <param name="errors">Errors whose paths are relative to the deployment.</param>
    public bool LeaveOut(IEnumerable<SettingError> errors)
    {
        // All nodes are found before any is removed, because a path has an item's index.
        var nodes = Descendants(Root, "").ToList();
        var refused = errors.Select(error => (Error: error, Setting: Find(nodes, error.Path))).Where(each => each.Setting.Node is not null).ToList();
        foreach (var (error, (path, node)) in refused.DistinctBy(each => each.Setting.Node))
        {
            var found = node is JsonValue ? $"{node}: " : "";
            Warn($"{path}: {found}is left out, because validation refuses it ({error.Message})");
            _leftOut.Add(path);
            Remove(node);
        }

        return refused.Count > 0;
    }

    private static (string Path, JsonNode Node) Find(List<(string Path, JsonNode Node)> nodes, string path)
    {
        // Without its list of commands, a user would get the default ones.
        var names = path.Split('.');
        var refused = names is ["auth", "users", _, .., "keys" or "commands"] ? string.Join('.', names[..^1]) : path;
        var isRequired = refused is "topology" or "topology.kind" or "memory" or "memory.limit";
        return isRequired ? default : nodes.Find(each => each.Path == refused);
    }

    private static IEnumerable<(string Path, JsonNode Node)> Descendants(JsonNode parent, string path)
    {
        IEnumerable<(string Path, JsonNode Node)> children = parent switch
        {
            JsonObject group => group.Select(setting => ($"{path}.{setting.Key}".TrimStart('.'), setting.Value!)),
            JsonArray list => list.Select((item, index) => ($"{path}[{index}]", item!)),
            _ => [],
        };
        return children.SelectMany(child => Descendants(child.Node, child.Path).Prepend(child));
    }

    private static void Remove(JsonNode node)
    {
        if (node.Parent is JsonArray list)
        {
            list.Remove(node);
        }
        else if (node.Parent is JsonObject group)
        {
            group.Remove(node.GetPropertyName());
            if (group.Count == 0)
                Remove(group);
        }
    }
}
