using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>
/// Validates C# arguments for mistakes that a stack file cannot make and that the compiler does not prevent: null for a required value, an uninitialized
/// ImmutableArray, or an undefined enum value.
/// </summary>
internal static class ArgumentRules
{
    /// <summary>Error paths are the same as in <see cref="SettingsRules"/>.</summary>
    public static IEnumerable<SettingError> Validate(ResourceArgs? args) =>
        args is null ? [Null("args")] : new SettingEntry("", args).Walk().Select(ErrorOf).OfType<SettingError>();

    private static SettingError? ErrorOf(SettingEntry entry) => entry.Value switch
    {
        null => entry.Setting is { MayBeNull: true } ? null : Null(entry.Path.Length == 0 ? "Settings" : entry.Path),
        Enum choice when !Enum.IsDefined(choice.GetType(), choice) =>
            new(entry.Path, choice.ToString(), $"must be one of {string.Join(", ", Enum.GetNames(choice.GetType()))}") { Code = "unknown-value" },
        _ => entry.IsUninitializedList ? Null(entry.Path) : null,
    };

    private static SettingError Null(string path) => new(path, Found: null, "is null; omit it or give it a value") { Code = "null-argument" };
}
