using System.Collections;
using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Describes a record's settings from its <see cref="SettingsModel"/> and its XML documentation.</summary>
internal static class SettingDescriber
{
    /// <summary>Describes the settings of a record type, with the defaults of a new instance.</summary>
    public static ImmutableArray<Setting> OfRecord(Type record) => OfInstance(Activator.CreateInstance(record)!);

    /// <summary>Describes a topology or platform setting, with one group of settings for each kind.</summary>
    public static Setting OfKinds<T>(string name, string description, string exampleKind)
        where T : class
    {
        var groups = ImmutableArray.CreateBuilder<Setting>();
        foreach (var (kind, type) in Kinds<T>.All)
        {
            var summary = XmlDocumentationReader.Summary(type);
            var kindSetting = new Setting("kind", SettingType.Choice)
            {
                Description = description,
                Choices = [(kind, summary)],
                Example = kind == exampleKind ? JsonValue.Create(exampleKind) : null,
            };
            groups.Add(new Setting(kind, SettingType.Group) { Description = summary, Below = OfRecord(type).Insert(0, kindSetting) });
        }

        return new(name, SettingType.Kinds) { Description = description, Below = groups.ToImmutable() };
    }

    /// <summary>Describes a setting of the given type.</summary>
    public static Setting Of(string name, Type type) => Of(name, SettingsModel.Of(type), value: null);

    /// <param name="value">The setting's default.</param>
    private static Setting Of(string name, SettingsModel model, object? value)
    {
        var type = model.Type;
        if (type == typeof(ImmutableSortedDictionary<string, DirectiveValue>) && name != ExtraDirectiveRules.Setting)
            return new(name, SettingType.Group) { Below = [.. DirectiveCatalog.Free.Select(OfDirective)] };
        var setting = new Setting(name, TypeOf(model)) { Default = ToJsonValue(value), TakesAnyScalar = type == typeof(DirectiveValue) };
        return setting.Type switch
        {
            SettingType.List => setting with { Below = [Of("", model.Item.Type)], OrOne = model.TakesSingleItem },
            SettingType.Map => setting with { Below = [Of(Setting.AnyName, model.Item.Type)] },
            SettingType.Choice => setting with { Choices = ChoicesOf(type) },
            SettingType.Group => setting with
            {
                Description = XmlDocumentationReader.Summary(value?.GetType() ?? type),
                Below = OfInstance(value ?? model.CreateDefault()),
            },
            _ => setting,
        };
    }

    private static ImmutableArray<(string Word, string Meaning)> ChoicesOf(Type enumType) =>
        [.. Enum.GetNames(enumType).Select(member => (WireName.Of(enumType, member), XmlDocumentationReader.Summary(enumType.GetField(member)!)))];

    public static ImmutableArray<Setting> OfInstance(object record) =>
        [.. SettingsModel.Of(record.GetType()).SortedSettings.Select(property => OfProperty(property, property.GetValue(record)))];

    private static Setting OfProperty(SettingProperty property, object? value)
    {
        var setting = Of(property.Key, property.Model, value);
        var origin = XmlDocumentationReader.Origin(property.Property);
        return setting with
        {
            Description = XmlDocumentationReader.Summary(origin) is { Length: > 0 } summary ? summary : setting.Description,
            Details = [.. XmlDocumentationReader.Remarks(origin)],
            Limits = property.Limits,
            IsSecret = property.IsSecret,
            Example = XmlDocumentationReader.Example(origin) is { } example ? ParseExample(example, setting.Type) : null,
        };
    }

    private static Setting OfDirective(KnownDirective directive)
    {
        var form = directive.Form!;
        var type = form switch
        {
            { Words.IsEmpty: false } => SettingType.Choice,
            { Range: not null } => SettingType.Number,
            _ => SettingType.Text,
        };
        return new(directive.Name, type)
        {
            Description = directive.Text,
            Choices = [.. form.Words.Select(word => (word, ""))],
            Limits = LimitsOf(form),
            TakesAnyScalar = true,
            Example = ParseExample(directive.Example!.Value.Text, form.Range is null ? SettingType.Text : SettingType.Number),
        };
    }

    // A range is shown only if it fits an int, because that is what the attribute holds.
    private static BetweenAttribute? LimitsOf(DirectiveForm form)
    {
        if (form.Range is not { } range || range.Least < int.MinValue || range.Most >= int.MaxValue)
            return null;
        return new BetweenAttribute((int)range.Least, (int)range.Most);
    }

    private static SettingType TypeOf(SettingsModel model) => model.Shape switch
    {
        SettingShape.List => SettingType.List,
        SettingShape.Map => SettingType.Map,
        _ when model.Type == typeof(string) || model.Type == typeof(DirectiveValue) => SettingType.Text,
        _ when model.Type == typeof(bool) => SettingType.Flag,
        _ when model.Type == typeof(int) || model.Type == typeof(long) => SettingType.Number,
        _ when model.Type == typeof(MemorySize) => SettingType.Size,
        _ when model.Type == typeof(TimeSpan) => SettingType.Duration,
        _ when model.Type.IsEnum => SettingType.Choice,
        _ => SettingType.Group,
    };

    private static JsonNode? ToJsonValue(object? value) => value switch
    {
        null or "" => null,
        bool flag => JsonValue.Create(flag),
        int number => JsonValue.Create(number),
        long number => JsonValue.Create(number),
        string or MemorySize or TimeSpan or Enum => JsonValue.Create(WireName.OfValue(value)),
        IEnumerable list and not IDictionary => ToJsonArray(list),
        _ => null,
    };

    // An empty list counts as no default.
    private static JsonArray? ToJsonArray(IEnumerable list)
    {
        var items = list.Cast<object>().Select(ToJsonValue).ToArray();
        return items.Length > 0 ? new JsonArray(items) : null;
    }

    private static JsonNode? ParseExample(string example, SettingType type)
    {
        var isJson = type is SettingType.List or SettingType.Map or SettingType.Group or SettingType.Number;
        return isJson ? JsonNode.Parse(example) : JsonValue.Create(example);
    }
}
