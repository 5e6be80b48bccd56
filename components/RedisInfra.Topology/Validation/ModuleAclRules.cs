using System.Text.RegularExpressions;

namespace RedisInfra.Topology;

/// <summary>Validates the ACL rules that name a module's command or category. A server does not start with a name that it does not know.</summary>
internal static partial class ModuleAclRules
{
    /// <summary>The commands of the bundled modules that applications use, by prefix.</summary>
    private static readonly Dictionary<string, string> s_bundled = new(StringComparer.Ordinal)
    {
        ["bf"] = "add card exists info insert loadchunk madd mexists reserve scandump",
        ["cf"] = "add addnx count del exists info insert insertnx loadchunk mexists reserve scandump",
        ["cms"] = "incrby info initbydim initbyprob merge query",
        ["ft"] = "_list aggregate aliasadd aliasdel aliasupdate alter create cursor dictadd dictdel dictdump drop dropindex explain "
            + "explaincli hybrid info profile search spellcheck sugadd sugdel sugget suglen syndump synupdate tagvals",
        ["json"] = "arrappend arrindex arrinsert arrlen arrpop arrtrim clear debug del forget get merge mget mset numincrby "
            + "nummultby objkeys objlen resp set strappend strlen toggle type",
        ["tdigest"] = "add byrank byrevrank cdf create info max merge min quantile rank reset revrank trimmed_mean",
        ["topk"] = "add count incrby info list query reserve",
        ["ts"] = "add alter create createrule decrby del deleterule get incrby info madd mget mrange mrevrange queryindex range revrange",
    };

    public static bool IsOfModule(string rule) => RulePattern().IsMatch(rule);

    public static IEnumerable<SettingError> Validate(RedisSettings settings)
    {
        foreach (var (path, rule) in RulesOf(settings.Auth))
        {
            var known = BundledCommandsLike(rule);
            var mayBeLoaded = !settings.Modules.IsEmpty || (settings.BundledModules && IsBundled(rule));
            var code = rule[1] == '@' ? "unknown-acl-category" : "unknown-redis-command";
            if (!mayBeLoaded)
                yield return CommonRules.Error(path, rule, "needs its module; load it with `bundledModules` or `modules`", code: code);
            else if (known.Count > 0 && !known.Contains(rule[1..], StringComparer.Ordinal))
                yield return CommonRules.Error(path, rule, NameSuggestions.Message("command for applications", rule[1..], known), code: code);
        }
    }

    public static IEnumerable<SettingAdvice> Advise(AuthSettings auth) =>
        from entry in RulesOf(auth)
        where !IsBundled(entry.Rule)
        select new SettingAdvice(
            entry.Path,
            $"{entry.Rule} cannot be checked in advance. Nodes cannot start unless a module has this command [module-command-unchecked]",
            IsWarning: false);

    private static IEnumerable<(string Path, string Rule)> RulesOf(AuthSettings auth) => auth.Users
        .SelectMany(user => user.Value.Commands.Select((rule, i) => (Path: $"auth.users.{user.Key}.commands[{i}]", Rule: rule)))
        .Concat(auth.DefaultGrants.Select((rule, i) => (Path: $"auth.defaultCommands[{i}]", Rule: rule)))
        .Where(entry => IsOfModule(entry.Rule));

    private static bool IsBundled(string rule) => rule[1] == '@' || BundledCommandsLike(rule).Count > 0;

    private static List<string> BundledCommandsLike(string rule)
    {
        var prefix = rule[1..].Split('.')[0];
        return s_bundled.TryGetValue(prefix, out var names) ? [.. names.Split(' ').Select(name => $"{prefix}.{name}")] : [];
    }

    [GeneratedRegex(
        @"^[+-](@(bloom|cms|cuckoo|json|search|tdigest|timeseries|topk)|[a-z][a-z0-9_]*\.[a-z0-9_.]+)\z",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex RulePattern();
}
