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

    /// <summary>Returns the arguments that differ from their defaults. A name or path is compared by its hash. Of free text, which may be a secret, only its presence is compared.</summary>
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
        string or DirectiveValue => [isFreeForm ? Secret(path) : new(path, new(Hashed + Digest.Of(value.ToString()!), value.ToString()))],
        IDictionary map => map.Keys.Cast<object>().SelectMany(key => Flatten($"{path}.{key}", map[key], isFreeForm: true)),
        IEnumerable<string> modules when path == "modules" => [Secret(path, string.Join('\n', modules.Select(module => module.Split(' ')[0])))], // they restart the nodes
        IEnumerable list => [Secret(path, list.Cast<object>().Count().ToString(CultureInfo.InvariantCulture))],
        _ when value.GetType().GetMethods().Any(method => method.Name == "<Clone>$") => Properties($"{path}.", value), // a record
        _ => [],
    };

    private static KeyValuePair<string, SettingValue> Plain(string path, string value) => new(path, new(value, value));

    // A hash of the text itself would let a reader of the record test guesses.
    private static KeyValuePair<string, SettingValue> Secret(string path, string publicPart = "") => new(path, new(Hashed + Digest.Of(publicPart), SettingValue.Mask));
}
