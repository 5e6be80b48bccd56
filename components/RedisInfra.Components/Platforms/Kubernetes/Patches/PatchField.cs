using System.Text.Json;
using RedisInfra.Topology;

namespace RedisInfra.Components.Kubernetes;

/// <summary>A value in a patch, with its path for error messages.</summary>
/// <param name="Name">The field's key. A list item has the key of its list.</param>
internal sealed record PatchField(string Path, string Name, JsonElement Value)
{
    public const string Directive = "$patch";

    private const int ShownLength = 60;

    public bool IsObject => Value.ValueKind == JsonValueKind.Object;

    public bool IsList => Value.ValueKind == JsonValueKind.Array;

    /// <summary>Whether the patch removes this field or list item.</summary>
    public bool Removes => Value.ValueKind == JsonValueKind.Null || this[Directive]?.Text == "delete";

    /// <summary>Null unless the value is a string.</summary>
    public string? Text => Value.ValueKind == JsonValueKind.String ? Value.GetString() : null;

    public IEnumerable<PatchField> Members =>
        IsObject ? Value.EnumerateObject().Select(member => new PatchField($"{Path}.{member.Name}", member.Name, member.Value)) : [];

    public IEnumerable<PatchField> Items => IsList ? Value.EnumerateArray().Select((item, i) => new PatchField($"{Path}[{i}]", Name, item)) : [];

    /// <summary>The field by which Kubernetes merges the items of this list. Null if a patch replaces the list.</summary>
    public string? MergeKey => Name switch
    {
        "containers" or "initContainers" or "env" or "volumes" or "imagePullSecrets" or "schedulingGates" or "resourceClaims" => "name",
        "volumeMounts" => "mountPath",
        "volumeDevices" => "devicePath",
        "ports" => "containerPort",
        "hostAliases" => "ip",
        "topologySpreadConstraints" => "topologyKey",
        _ => null,
    };

    public PatchField? this[string name] => Members.FirstOrDefault(member => member.Name == name);

    /// <exception cref="CommandException">The text is not a YAML mapping.</exception>
    public static PatchField Parse(string path, string text) => new(path, "", JsonSerializer.SerializeToElement(YamlFile.Parse(text, "patch")));

    /// <summary>Returns the field that sets the value at a dotted path, or that removes one of its parents. Null if the patch leaves the value alone.</summary>
    public PatchField? Changing(string path) => path.Split('.', 2) switch
    {
        [var name, var rest] when this[name] is { Removes: false } parent => parent.Changing(rest),
        var names => this[names[0]],
    };

    public SettingError Error(string message, string code)
    {
        var text = Text ?? Value.GetRawText();
        return new(Path, text.Length <= ShownLength ? text : $"{text[..ShownLength]}...", message) { Code = code };
    }

    /// <summary>Returns the error for a change that patches may not make.</summary>
    public SettingError Refusal(string reason) => Error($"a patch cannot change this, because {reason}", "patch-refused");
}
