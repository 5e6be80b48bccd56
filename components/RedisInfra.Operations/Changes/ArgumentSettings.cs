using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Topology;

namespace RedisInfra.Operations;

/// <summary>Lists a component's C# arguments by their stack file paths, so that its record can show which of them the next update changes.</summary>
internal static class ArgumentSettings
{
    private const string Hashed = "#";

    /// <summary>
    /// Returns the arguments that differ from their defaults. A name or path is compared by its hash. Free text may be a secret, so only its presence
    /// is compared.
    /// </summary>
    public static ImmutableSortedDictionary<string, SettingValue> Of(
        RedisTopology topology, string platformKind, object platform, RedisSettings settings) =>
        NonDefault(topology, platform, settings, Flatten)
            .Append(Plain("topology.kind", topology.Kind))
            .Append(Plain("platform.kind", platformKind))
            .ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Returns every value that differs from its default as <c>PATH=VALUE</c>, including the secrets. The users' namespaces are left out.</summary>
    public static IEnumerable<string> TextsOf(RedisTopology topology, object platform, RedisSettings settings)
    {
        static IEnumerable<string> Texts(string path, object section) =>
            from entry in new SettingEntry(path, section).Walk(enters: entry => !IsNamespacesOfUser(entry))
            where entry is { Shape: SettingShape.Scalar, Value: not null }
            select $"{entry.Path}={WireName.OfValue(entry.Value!)}";

        return NonDefault(topology, platform, settings, Texts).Order(StringComparer.Ordinal);
    }

    /// <summary>Returns the arguments without the hashes of those that came from secret outputs.</summary>
    public static ImmutableSortedDictionary<string, SettingValue> Hide(ImmutableSortedDictionary<string, SettingValue> arguments, IEnumerable<string> secretPaths) =>
        arguments.SetItems(secretPaths.Where(arguments.ContainsKey).Select(path => Secret(path)));

    /// <summary>Returns the arguments in the form that a deployment record stores: only the values for comparing, without the text for printing.</summary>
    public static ImmutableSortedDictionary<string, string> ToRecord(ImmutableSortedDictionary<string, SettingValue> arguments) =>
        arguments.ToImmutableSortedDictionary(argument => argument.Key, argument => argument.Value.Value, StringComparer.Ordinal);

    public static Dictionary<string, SettingValue>? FromRecord(ImmutableSortedDictionary<string, string>? recorded) =>
        recorded?.ToDictionary(entry => entry.Key, entry => FromRecordedText(entry.Value), StringComparer.Ordinal);

    // The serializer does not check a dictionary's values for null.
    private static SettingValue FromRecordedText(string? text)
    {
        var isReadable = text is not null && !text.StartsWith(Hashed, StringComparison.Ordinal);
        return new(text!, isReadable ? text : "[not recorded]");
    }

    private static IEnumerable<T> NonDefault<T>(
        RedisTopology topology, object platform, RedisSettings settings, Func<string, object, IEnumerable<T>> flatten)
    {
        IEnumerable<T> In(string path, object section)
        {
            var constructor = section.GetType().GetConstructor(Type.EmptyTypes);
            var defaults = constructor is null ? [] : flatten(path, constructor.Invoke(null));
            return flatten(path, section).Except(defaults);
        }

        return [.. In("topology", topology), .. In("platform", platform), .. In("", settings with { Verification = new() })];
    }

    // A list is recorded as one value.
    private static IEnumerable<KeyValuePair<string, SettingValue>> Flatten(string path, object section) =>
        new SettingEntry(path, section).Walk(enters: entry => entry.Shape != SettingShape.List).SelectMany(Recorded);

    private static IEnumerable<KeyValuePair<string, SettingValue>> Recorded(SettingEntry entry) => entry.Value switch
    {
        null => [],
        // A user has no default to compare with, so the records of earlier releases would differ by an empty list.
        IEnumerable<string> namespaces when IsNamespacesOfUser(entry) => namespaces.Any() ? [ComparedByHash(entry.Path, string.Join(", ", namespaces))] : [],
        _ when entry.Setting is { IsSecret: true } => [Secret(entry.Path)],
        bool or Enum or TimeSpan or MemorySize or int or long or double => [Plain(entry.Path, WireName.OfValue(entry.Value))],
        DirectiveValue { Text: var text } when IsFlagOrNumber(text) => [Plain(entry.Path, text)],
        // Text in a map, such as a directive or a logging option, is not printed either.
        string or DirectiveValue => [entry.Setting is null ? Secret(entry.Path) : ComparedByHash(entry.Path, WireName.OfValue(entry.Value))],
        IEnumerable<string> modules when entry.Path == "modules" => [Secret(entry.Path, ModulePaths(modules))],
        _ when entry.Shape == SettingShape.List => [Secret(entry.Path, WireName.OfValue(entry.Children.Count()))],
        _ => [],
    };

    private static bool IsNamespacesOfUser(SettingEntry entry) =>
        entry.Setting is { Key: "namespaces" } && entry.Path.StartsWith("auth.users.", StringComparison.Ordinal);

    // The paths are compared because changing one restarts the nodes. A module's arguments may be secrets.
    private static string ModulePaths(IEnumerable<string> modules) => string.Join('\n', modules.Select(module => module.Split(' ')[0]));

    public static bool IsFlagOrNumber(string text) => text is "yes" or "no" || int.TryParse(text, CultureInfo.InvariantCulture, out _);

    private static KeyValuePair<string, SettingValue> ComparedByHash(string path, string text) => new(path, new(Hashed + Digest.Of(text), text));

    private static KeyValuePair<string, SettingValue> Plain(string path, string value) => new(path, new(value, value));

    // The secret itself is not hashed, because anyone who can read the record could test guesses against the hash.
    private static KeyValuePair<string, SettingValue> Secret(string path, string publicPart = "") =>
        new(path, new(Hashed + Digest.Of(publicPart), SettingValue.Mask));
}
