using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Lists a component's C# arguments by their stack file paths, so that its record can show which of them the next update changes.</summary>
internal static class ArgumentSettings
{
    private const string Hashed = "#";

    /// <summary>Returns the arguments that differ from their defaults. Any text may be a secret, so its value is a hash.</summary>
    public static ImmutableSortedDictionary<string, SettingValue> Of(RedisTopology topology, string platformKind, object platform, RedisSettings settings) =>
        Changed("topology.", topology).Concat(Changed("platform.", platform)).Concat(Changed("", settings with { Verification = new() }))
            .Append(Plain("topology.kind", topology.Kind)).Append(Plain("platform.kind", platformKind))
            .ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Returns what a record may hold of the arguments.</summary>
    public static ImmutableSortedDictionary<string, string> ToRecord(ImmutableSortedDictionary<string, SettingValue> arguments) =>
        arguments.ToImmutableSortedDictionary(argument => argument.Key, argument => argument.Value.Value, StringComparer.Ordinal);

    public static Dictionary<string, SettingValue>? FromRecord(ImmutableSortedDictionary<string, string>? recorded) => recorded?.ToDictionary(
        entry => entry.Key,
        entry => new SettingValue(entry.Value, entry.Value?.StartsWith(Hashed, StringComparison.Ordinal) == false ? entry.Value : "[not recorded]"),
        StringComparer.Ordinal);

    private static IEnumerable<KeyValuePair<string, SettingValue>> Changed(string prefix, object section) => Properties(prefix, section)
        .Except(section.GetType().GetConstructor(Type.EmptyTypes) is { } create ? Properties(prefix, create.Invoke(null)) : []);

    private static IEnumerable<KeyValuePair<string, SettingValue>> Properties(string prefix, object section) =>
        from property in section.GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance)
        where property.SetMethod is { IsPublic: true } && property.GetIndexParameters().Length == 0
        from entry in Flatten(prefix + WireName.OfKey(property), property.GetValue(section), isFreeForm: false)
        select entry;

    /// <param name="isFreeForm">Whether the value is in a map, such as a directive or a logging option. Such text is not printed either.</param>
    private static IEnumerable<KeyValuePair<string, SettingValue>> Flatten(string path, object? value, bool isFreeForm) => value switch
    {
        null => [],
        bool flag => [Plain(path, flag ? "true" : "false")],
        Enum choice => [Plain(path, WireName.Of(choice.GetType(), choice.ToString()))],
        TimeSpan duration => [Plain(path, Duration.Format(duration))],
        MemorySize or int or long or double => [Plain(path, Convert.ToString(value, CultureInfo.InvariantCulture)!)],
        DirectiveValue { Text: var text } when text is "yes" or "no" || int.TryParse(text, CultureInfo.InvariantCulture, out _) => [Plain(path, text)],
        string or DirectiveValue => [Text(path, value.ToString()!, isSecret: isFreeForm)],
        IDictionary map => map.Keys.Cast<object>().SelectMany(key => Flatten($"{path}.{key}", map[key], isFreeForm: true)),
        IEnumerable list => [Text(path, string.Join('\n', list.Cast<object>()), isSecret: true)],
        _ when value.GetType().GetMethods().Any(method => method.Name == "<Clone>$") => Properties($"{path}.", value), // a record
        _ => [],
    };

    private static KeyValuePair<string, SettingValue> Plain(string path, string value) => new(path, new(value, value));

    private static KeyValuePair<string, SettingValue> Text(string path, string text, bool isSecret) => new(path, new(Hashed + Digest.Of(text), isSecret ? SettingValue.Mask : text));
}
