using RedisInfra.Topology;

namespace RedisInfra.Stacks;

/// <summary>Finds configuration keys that are meant for RedisInfra but would not be read. Keys of providers and of the user's own program are allowed.</summary>
internal static class ConfigKeyRules
{
    private const string Prefix = StackConfig.KeyPrefix;

    /// <param name="config">Values by key. Each key has a namespace, which is the project's name if the file gives none.</param>
    /// <param name="project">Returns the project's name. A project may have a name like ours, and keys of its own.</param>
    public static IEnumerable<SettingError> Validate(IReadOnlyDictionary<string, string> config, Func<string?> project)
    {
        foreach (var key in config.Keys)
        {
            var (space, name) = Split(key);
            if (Explain(space, name, project) is { } message)
                yield return new(key, Found: null, message) { Code = "unknown-key" };
        }
    }

    /// <summary>Warns about a key that lacks only the prefix. It is not an error, because the user's own program may read it.</summary>
    public static IEnumerable<SettingAdvice> Advice(IReadOnlyDictionary<string, string> config, StackEnvironment environment) =>
        from entry in config
        let name = Split(entry.Key).Name
        where !config.ContainsKey(Prefix + name)
        let isGroup = entry.Value.StartsWith('{') && (name is "defaults" or "verification" || IsDeploymentSetting(name))
        where isGroup || (name == "environment" && EnvironmentRules.Of(entry.Value) > environment)
        let remedy = IsDeploymentSetting(name) ? $"move it under `{Prefix}defaults`" : $"rename it to `{Prefix}{name}`"
        select new SettingAdvice(entry.Key, $"is not read by RedisInfra. If it is meant for RedisInfra, {remedy} [missing-prefix]", IsWarning: true);

    /// <summary>Returns whether a name, or its part before a dot, is close to a top-level key or is a group of a deployment's settings.</summary>
    public static bool ResemblesSetting(string name) => Nearest(name) is not null || IsDeploymentSetting(name);

    /// <summary>Returns whether a text is RedisInfra's namespace, give or take letter case and a typing error.</summary>
    public static bool ResemblesNamespace(string text) => NameSuggestions.Of(text, [Prefix[..^1]]) is not null;

    public static (string Namespace, string Name) Split(string key) => key.Split(':', 2) is [var space, var name] ? (space, name) : ("", key);

    private static string? Explain(string space, string name, Func<string?> project)
    {
        // A key without a colon, such as `redisinfra.environment`, is in the project's namespace.
        if (name.Split(['.', '_', '/', ' '], 2) is var words && words[0].Equals(Prefix[..^1], StringComparison.OrdinalIgnoreCase))
        {
            if (words is [_])
                return $"settings cannot be nested under `{words[0]}`: give each key the prefix, as in `{Prefix}environment`";
            if (Nearest(words[1]) is { } meant)
                return $"the prefix must end with a colon: write `{Prefix}{meant}`";
        }

        if ($"{space}:" != Prefix)
            return ResemblesNamespace(space) && ResemblesSetting(name) && space != project() ? $"the prefix is misspelled: write `{Prefix}{Nearest(name) ?? name}`" : null;
        if (StackConfig.Keys.Contains(name, StringComparer.Ordinal))
            return null;
        return IsDeploymentSetting(name)
            ? $"is a setting of a deployment: move it under `{Prefix}defaults`, or under a deployment in `{Prefix}deployments`"
            : NameSuggestions.Message("key", name, StackConfig.Keys);
    }

    private static string? Nearest(string name) => NameSuggestions.Of(name.Split('.')[0], StackConfig.Keys);

    private static bool IsDeploymentSetting(string name) =>
        name.Split('.')[0] is var group && (group is "platform" or "topology" || (group != DeploymentConfig.SharedKey && SettingsModel.Of(typeof(RedisSettings)).Settings.Any(s => s.Key == group)));
}
