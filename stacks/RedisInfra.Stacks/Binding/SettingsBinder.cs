using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>
/// Binds configuration to settings records through their <see cref="SettingsModel"/>. It collects all errors, whereas System.Text.Json would stop
/// at the first.
/// </summary>
internal sealed class SettingsBinder
{
    private readonly List<SettingError> _errors = [];
    private readonly HashSet<string> _secrets = new(StringComparer.Ordinal);
    private readonly HashSet<string> _texts = new(StringComparer.Ordinal);
    private readonly HashSet<string> _singleItems = new(StringComparer.Ordinal);
    private readonly Dictionary<string, JsonElement> _canonical = new(StringComparer.Ordinal);

    public IEnumerable<SettingError> Errors => _errors;

    /// <summary>The paths of the secret settings that are set.</summary>
    public IReadOnlySet<string> Secrets => _secrets;

    /// <summary>The paths of the settings that are set and accept any string, or a collection of strings.</summary>
    public IReadOnlySet<string> Texts => _texts;

    /// <summary>The paths of the lists that are written as one item without brackets.</summary>
    public IReadOnlySet<string> SingleItems => _singleItems;

    /// <summary>The documented spelling of each value that can be written in several ways, by path.</summary>
    public IReadOnlyDictionary<string, JsonElement> Canonical => _canonical;

    /// <summary>Binds a record. A property that is unset or invalid keeps its default.</summary>
    /// <param name="defaults">A new instance.</param>
    /// <param name="extraKeys">Keys that the caller reads itself.</param>
    public T Bind<T>(T defaults, SettingNode node, params string[] extraKeys)
        where T : class => node.IsSet ? (T)BindRecord(defaults, node, extraKeys) : defaults;

    /// <summary>Binds a value that is not a record. Returns the fallback if the value is unset or invalid.</summary>
    public T BindScalar<T>(SettingNode node, T fallback)
        where T : notnull => node.IsSet && BindValue(SettingsModel.Of(typeof(T)), node) is T bound ? bound : fallback;

    /// <summary>Binds the subtype that the <c>kind</c> key selects. Returns null if the kind is missing or unknown.</summary>
    public T? BindKind<T>(SettingNode node, string path)
        where T : class
    {
        var kinds = Kinds<T>.All;
        var kind = node["kind"];
        if (!kind.IsSet)
        {
            var parentPath = node.IsSet ? node.Path : path;
            AddError($"{parentPath}.kind", found: null, $"is missing. Set it to one of {string.Join(", ", kinds.Keys)}", "missing");
            return null;
        }

        var unknown = kind.Layers.Where(l => Kinds<T>.Find(Text(l.Value)) is null).ToList();
        foreach (var layer in unknown)
        {
            AddError(layer.Path, FormatForError(layer.Value), NameSuggestions.Message("kind", Text(layer.Value), kinds.Keys), "unknown-value");
        }

        if (unknown.Count > 0)
        {
            return null;
        }

        var name = Kinds<T>.Find(Text(kind.Value))!;
        _canonical[kind.Path] = JsonSerializer.SerializeToElement(name);

        // Defaults for another kind do not apply, but their errors are still reported.
        foreach (var other in kind.Layers.Select(l => Kinds<T>.Find(Text(l.Value))!).Where(k => k != name))
        {
            BindRecord(Activator.CreateInstance(kinds[other])!, node.Only("kind", other), "kind");
        }

        return (T?)BindRecord(Activator.CreateInstance(kinds[name])!, node.WithoutOther("kind", name), "kind");
    }

    /// <summary>Reports an error for each unknown key, in every layer.</summary>
    public void RejectUnknownKeys(SettingNode node, IReadOnlyCollection<string> known)
    {
        foreach (var (path, value) in node.Objects)
        {
            foreach (var property in value.EnumerateObject())
            {
                if (!known.Contains(property.Name, StringComparer.Ordinal))
                {
                    AddError($"{path}.{property.Name}", found: null, NameSuggestions.Message("key", property.Name, known), "unknown-key");
                }
            }
        }
    }

    public void Add(IEnumerable<SettingError> errors) => _errors.AddRange(errors);

    /// <summary>Adds errors whose paths are keys of the node. Each error gets the full path and the value as the stack file has them.</summary>
    public void AddUnder(SettingNode node, IEnumerable<SettingError> errors)
    {
        foreach (var error in errors)
        {
            var written = node[error.Path];
            _errors.Add(error with { Path = written.Path, Found = FormatForError(written.Value) });
        }
    }

    private void AddError(string path, string? found, string message, string code) =>
        _errors.Add(new SettingError(path, found, message) { Code = code });

    private void RejectNonObjects(SettingNode node, SettingsModel group, string message)
    {
        // In `users: { web: VALUE }`, the value is probably the password.
        var mayBeSecret = group.Settings.Any(setting => setting.IsSecret);
        foreach (var (path, value) in node.Layers.Where(l => l.Value.ValueKind != JsonValueKind.Object))
        {
            AddError(path, mayBeSecret ? DescribeType(value) : FormatForError(value), message, "wrong-type");
        }
    }

    /// <summary>Sets each property of the record that the node has a valid value for.</summary>
    /// <param name="record">A new instance, which supplies the defaults.</param>
    /// <param name="extraKeys">Keys that the caller reads itself.</param>
    private object BindRecord(object record, SettingNode node, params string[] extraKeys)
    {
        var model = SettingsModel.Of(record.GetType());
        RejectNonObjects(node, model, "must be an object of settings");
        var settings = model.SortedSettings.Where(setting => !extraKeys.Contains(setting.Key, StringComparer.Ordinal) && !IsShared(record, setting)).ToList();
        RejectUnknownKeys(node, [.. settings.Select(setting => setting.Key), .. extraKeys]);
        foreach (var setting in settings)
        {
            var child = node[setting.Key];
            if (child.IsSet)
            {
                BindSetting(record, setting, child);
            }
        }

        return record;
    }

    private static bool IsShared(object record, SettingProperty setting) => record is RedisSettings && setting.Key == DeploymentConfig.SharedKey;

    private void BindSetting(object record, SettingProperty setting, SettingNode node)
    {
        if (setting.Has<LowerCaseAttribute>())
        {
            node = node.ToLowerCase();
            _canonical[node.Path] = node.Value;
        }

        if (setting.IsSecret)
        {
            _secrets.Add(node.Path);
        }

        // `pulumi config set --secret` stores a piped file's bytes as they are.
        if (setting.IsSecret && node.Value.ValueKind == JsonValueKind.String && Text(node.Value).AsSpan().ContainsAny('\uFEFF', '\0'))
        {
            const string Message = "has a byte order mark (BOM), or was saved as UTF-16. Set it again from plain UTF-8";
            AddError(node.Path, found: null, Message, "secret-encoding");
            return;
        }

        if (setting.Model.IsText)
        {
            _texts.Add(node.Path);
        }

        if (BindValue(setting.Model, node, setting.GetValue(record)) is { } value)
        {
            setting.SetValue(record, value);
            RecordIfRespelled(node.Path, value, setting.GetValue(record));
        }
    }

    // A property may store a text in another form, as `s3` does without its scheme.
    private void RecordIfRespelled(string path, object given, object? stored)
    {
        if (given is string written && stored is string kept && kept != written)
        {
            _canonical[path] = JsonSerializer.SerializeToElement(kept);
        }
    }

    private object? BindValue(SettingsModel model, SettingNode node, object? current = null)
    {
        if (model.Shape == SettingShape.Map)
        {
            return typeof(SettingsBinder).GetMethod(nameof(BindMap), BindingFlags.NonPublic | BindingFlags.Instance)!
                .MakeGenericMethod(model.Item.Type).Invoke(this, [node]);
        }

        if (model.Shape == SettingShape.Group)
        {
            return BindRecord(current ?? model.CreateDefault(), node);
        }

        // Only the first layer takes effect, but errors in the overridden layers are still reported.
        foreach (var overridden in node.Layers.Skip(1))
        {
            BindValue(model, new SettingNode([overridden]));
        }

        if (model.Shape == SettingShape.List)
        {
            return BindList(model.Item, model.TakesSingleItem ? WithBrackets(node) : node);
        }

        if (ScalarReader.TryRead(model.Type, node.Value, out var value, out var allowed))
        {
            if (ScalarReader.Canonical(value!, Text(node.Value)) is { } canonical)
            {
                _canonical[node.Path] = canonical;
            }

            return value;
        }

        // A value of a string setting may be a password, so the error shows only its JSON type.
        var found = model.IsText ? DescribeType(node.Value) : FormatForError(node.Value);
        AddError(node.Path, found, allowed, model.Type.IsEnum ? "unknown-value" : "wrong-type");
        return null;
    }

    // The user chooses a map's keys, so the result has the keys of all layers.
    private ImmutableSortedDictionary<string, T> BindMap<T>(SettingNode node)
    {
        var map = ImmutableSortedDictionary.CreateBuilder<string, T>(StringComparer.Ordinal);
        foreach (var key in node.Keys)
        {
            if (node[key] is { IsSet: true } child && BindValue(SettingsModel.Of(typeof(T)), child) is T value)
            {
                map[key] = value;
            }
            else if (!node[key].IsSet && key.AsSpan().ContainsAny(':', '=', ' '))
            {
                // YAML reads `{ maxclients:100 }` as a key without a value. The text after the name may be a secret.
                var name = key[..key.AsSpan().IndexOfAny(':', '=', ' ')];
                AddError($"{node.Path}.{name}", found: null, $"has no value: write `{name}: VALUE`, with a colon and a space", "missing-value");
            }
        }

        var contents = typeof(T) == typeof(string) ? "strings" : "settings by name";
        RejectNonObjects(node, SettingsModel.Of(typeof(T)), $"must be an object of {contents}");
        return map.ToImmutable();
    }

    // With a comma, the text may be one item or several.
    private SettingNode WithBrackets(SettingNode node)
    {
        if (node.Value.ValueKind != JsonValueKind.String || Text(node.Value).Contains(',', StringComparison.Ordinal))
        {
            return node;
        }

        _singleItems.Add(node.Path);
        return new([(node.Path, JsonSerializer.SerializeToElement(new[] { node.Value }))]);
    }

    private object? BindList(SettingsModel element, SettingNode node)
    {
        if (node.Value.ValueKind != JsonValueKind.Array)
        {
            AddError(node.Path, FormatForError(node.Value), "must be a list, such as `[a, b]`", "wrong-type");
            return null;
        }

        var items = node.Value.EnumerateArray()
            .Select((item, i) => BindValue(element, new SettingNode([($"{node.Path}[{i}]", item)])))
            .Where(item => item is not null).ToArray();
        var array = Array.CreateInstance(element.Type, items.Length);
        items.CopyTo(array, 0);
        var createFromArray = typeof(ImmutableArray).GetMethods()
            .Single(m => m.Name == nameof(ImmutableArray.Create) && m.GetParameters() is [{ ParameterType: { IsSZArray: true } }]);
        return createFromArray.MakeGenericMethod(element.Type).Invoke(null, [array]);
    }

    private static string DescribeType(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.True or JsonValueKind.False => "a boolean",
        JsonValueKind.String => "a string",
        JsonValueKind.Number => "a number",
        JsonValueKind.Array => "a list",
        JsonValueKind.Object => "an object",
        _ => "an empty value",
    };

    /// <summary>Formats a value for an error message, in at most 60 characters.</summary>
    public static string FormatForError(JsonElement value)
    {
        var text = Text(value);
        return text.Length <= 60 ? text : text[..57] + "...";
    }

    /// <summary>Returns a string without its quotes, and any other value as raw JSON.</summary>
    public static string Text(JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();
}
