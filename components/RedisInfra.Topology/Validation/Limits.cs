namespace RedisInfra.Topology;

/// <summary>Rejects settings outside the range of their <see cref="BetweenAttribute"/>.</summary>
internal static class Limits
{
    /// <summary>Returns an error for each setting that is outside its range.</summary>
    /// <param name="path">The path of the settings. Empty for a deployment's top level.</param>
    /// <param name="settings">A settings record. Nested records are validated too.</param>
    public static IEnumerable<SettingError> Validate(string path, object settings) => new SettingEntry(path, settings).Walk()
        .SelectMany(entry => entry is { Value: { } value, Setting.Limits: { } limits } ? limits.Validate(entry.Path, value) : []);
}
