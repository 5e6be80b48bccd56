using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>Validates the settings that are copied into redis.conf: the <c>redis</c> directives, the modules and the save points.</summary>
internal static partial class DirectiveRules
{
    public const string Databases = "databases";

    private const string DefaultDatabases = "16";

    public static IEnumerable<SettingError> Validate(RedisTopology topology, RedisSettings settings)
    {
        foreach (var (name, value) in settings.Directives)
        {
            foreach (var error in ValidateDirective(name, value.Text, topology, settings))
                yield return error;
        }

        foreach (var (i, module) in settings.Modules.Index())
        {
            if (module is null || !ModulePattern().IsMatch(module))
            {
                yield return new(
                    $"modules[{i}]", module,
                    "must be the absolute path of a .so file, then any arguments, such as /opt/redis/redisbloom.so ERROR_RATE 0.01");
            }
        }

        if (!SavePointsPattern().IsMatch(settings.Persistence.SavePoints))
        {
            yield return new("persistence.savePoints", settings.Persistence.SavePoints,
                "must be pairs of seconds and changes, such as `3600 1 60 10000`. To turn snapshots off, set `mode: aof` or `mode: none`");
        }
    }

    /// <summary>Returns the valid directives, with their values normalized as <c>CONFIG GET</c> prints them.</summary>
    public static ImmutableSortedDictionary<string, string> Normalize(ImmutableSortedDictionary<string, DirectiveValue> directives)
    {
        var normalized = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in directives)
        {
            var current = DirectiveCatalog.CurrentName(name);
            var form = DirectiveCatalog.All.GetValueOrDefault(current)?.Form;
            if (form?.Write(value.Text) is { } text)
                normalized[current] = text;
        }

        return normalized.ToImmutable();
    }

    private static IEnumerable<SettingError> ValidateDirective(string name, string value, RedisTopology topology, RedisSettings settings)
    {
        var path = $"redis.{name}";
        if (!DirectiveCatalog.All.TryGetValue(DirectiveCatalog.CurrentName(name), out var known))
        {
            const string What = "directive in Redis 7.0, the oldest supported version (a newer one belongs in `extraDirectives`)";
            var message = NameSuggestions.Message(What, name, DirectiveCatalog.Free.Select(d => d.Name));
            if (!DefaultDirectives.Accepts(name, value, topology, settings))
                yield return CommonRules.Error(path, value, message, code: "unknown-key");
        }
        else if (known.Form is not { } form)
        {
            var message = known.Name == name ? known.Text : $"is the old name of {known.Name}, which {known.Text}";
            if (!DefaultDirectives.Accepts(known.Name, value, topology, settings))
                yield return CommonRules.Error(path, value, message, code: "reserved-directive");
        }
        else if (name == Databases && value != DefaultDatabases && topology is ClusterTopology)
        {
            yield return CommonRules.Error(path, value, "a cluster has only database 0; remove this directive", code: "cluster-databases");
        }
        else if (form.Write(value) is null)
        {
            yield return CommonRules.Error(path, value, $"must be {form.Allowed}", code: "invalid-value");
        }
        else if (settings.Directives.TryGetValue(known.Name, out var other) && form.Write(other.Text) != form.Write(value))
        {
            yield return CommonRules.Error(
                path, value, $"is the old name of {known.Name}, which has another value; remove one of them", code: "conflicting-settings");
        }
    }

    // Module entries pass through a shell and Redis' argument parser, so characters that are special to either are not allowed.
    [GeneratedRegex(
        @"^/[A-Za-z0-9/._+-]+\.so( (?!--)[A-Za-z0-9/._:=,@%+-]+)*\z",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex ModulePattern();

    [GeneratedRegex(
        @"^[1-9]\d{0,8} [1-9]\d{0,8}( [1-9]\d{0,8} [1-9]\d{0,8})*\z",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex SavePointsPattern();
}
