namespace RedisInfra.Topology;

/// <summary>Checks that each of the <c>extraDirectives</c> is one line of redis.conf, and overrides no other setting.</summary>
internal static class ExtraDirectiveRules
{
    public const string Setting = "extraDirectives";

    /// <summary>The directives outside the catalog that a setting controls. Most are Valkey's names for older directives.</summary>
    private static readonly Dictionary<string, string> s_controlledBy = new(StringComparer.Ordinal)
    {
        ["cluster-bus-port-protected-mode"] = "tls.enabled",
        ["commandlog-execution-slower-than"] = "monitoring.slowLog",
        ["commandlog-slow-execution-max-len"] = "monitoring.slowLog",
        ["primaryauth"] = "auth",
        ["primaryuser"] = "auth",
        ["sentinel"] = "topology.kind",
    };

    public static IEnumerable<SettingError> Validate(RedisSettings settings)
    {
        foreach (var (name, value) in settings.ExtraDirectives?.AsEnumerable() ?? [])
        {
            if (FindProblem(name, value.Text, settings) is var (message, code))
                yield return CommonRules.Error($"{Setting}.{name}", value.Text, message, code: code);
        }
    }

    private static (string Message, string Code)? FindProblem(string name, string? value, RedisSettings settings)
    {
        if (name is not [>= 'a' and <= 'z', ..] || !name.All(IsNameCharacter))
            return ("must be named with lower-case letters, digits, `-`, `_` and `.`, starting with a letter", "invalid-value");
        if (DirectiveCatalog.All.TryGetValue(DirectiveCatalog.CurrentName(name), out var known))
            return (known.Form is null ? known.Text : $"is a known directive; move it to `redis.{known.Name}`", "reserved-directive");
        if (s_controlledBy.TryGetValue(name, out var setting))
            return ($"is controlled by `{setting}`; remove it here", "reserved-directive");
        if (settings.Directives.ContainsKey(name))
            return ($"is also set as `redis.{name}`; remove it there", "conflicting-settings");
        if (value is null or [' ', ..] || !value.All(IsValueCharacter))
            return ("must be one line of ASCII text without quotes, backslashes or a leading space", "invalid-value");
        return null;
    }

    private static bool IsNameCharacter(char c) => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '-' or '_' or '.';

    private static bool IsValueCharacter(char c) => c is >= ' ' and <= '~' and not ('"' or '\'' or '\\');
}
