using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;
using RedisInfra.Components;
using RedisInfra.Stacks;

namespace RedisInfra.Engine;

/// <summary>Decides which settings may differ from the verified stack. Sizes, locations and names may differ, but the verified behaviour may not.</summary>
internal static class PromotionRules
{
    private const string Users = "auth.users";

    /// <summary>The rules, by the path of a setting or of its group. A setting without a rule may differ.</summary>
    private static readonly ImmutableArray<(string Path, Func<string?, string?, bool> Holds, string Refusal)> s_rules =
    [
        ("topology.kind", Same, "a different topology fails over differently"),
        ("platform.kind", (from, to) => Same(from, to) || (RunsNodes(from) && RunsNodes(to)), "a managed service can only be verified on the same service"),
        ("platform.image", (from, to) => Same(ShortImage(from), ShortImage(to)), "a different server build was verified"),
        ("platform.redisVersion", Same, "a different server build was verified"),
        ("platform.modules", Same, "different modules were verified"),
        ("modules", (from, to) => Items(from).Select(FileName).SequenceEqual(Items(to).Select(FileName), StringComparer.Ordinal), "different modules were verified"),
        ("bundledModules", Same, "different modules were verified"),
        ("platform.clusteringPolicy", Same, "clients would connect to the shards differently"),
        ("platform.access.keys", (from, to) => IsAtLeast(from, to, "true", "false"), "allows access keys, which the verified stack did not"),
        ("platform.network.publicAccess", (from, to) => IsAtLeast(from, to, "true", "false"), "allows public access, which the verified stack did not"),
        ("memory.policy", Same, "evicts keys and refuses writes differently from the verified stack"),
        ("persistence.mode", (from, to) => IsAtLeast(from, to, "none", "rdb", "aof", "both"), "persists less than the verified stack"),
        ("persistence.fsync", (from, to) => IsAtLeast(from, to, "no", "everysec", "always"), "may lose more writes than the verified stack"),
        ("auth.enabled", (from, to) => IsAtLeast(from, to, "false", "true"), "requires no password, but the verified stack did"),
        ("auth.anonymousDiscovery", (from, to) => to != "true" || from == "true", "allows discovery without a password, which the verified stack did not"),
        ("auth.disabledCommands", (from, to) => !Items(from).Except(Items(to), StringComparer.Ordinal).Any(), "allows commands that the verified stack disabled"),
        ("auth.defaultCommands", (from, to) => !Items(to).Except(Items(from), StringComparer.OrdinalIgnoreCase).Any(), "grants commands that the verified stack did not"),
        (Users, (_, _) => false, "this user's permissions were not verified"),
        ("tls.enabled", (from, to) => IsAtLeast(from, to, "false", "true"), "disables TLS, which the verified stack used"),
        ("tls.mode", (from, to) => IsAtLeast(from, to, "allow", "prefer", "require"), "uses more plain text than the verified stack"),
        ("tls.minimumVersion", (from, to) => IsAtLeast(from, to, "1.2", "1.3"), "allows TLS versions that the verified stack refused"),
        ("tls.clientCertificates", (from, to) => IsAtLeast(from, to, "none", "optional", "required"), "is less strict about client certificates than the verified stack"),
        ("tls.ciphers", Same, "different ciphers were verified"),
        ("tls.cipherSuites", Same, "different ciphers were verified"),
    ];

    /// <summary>The settings of a user that may differ between stacks.</summary>
    private static readonly ImmutableArray<string> s_perStackUserSettings = ["password", "previousPassword", "passwordKey", "rotation", "acceptFormer", "namespaces"];

    /// <summary>Returns every difference between two deployments' settings, including their defaults.</summary>
    public static IEnumerable<Difference> Compare(IReadOnlyDictionary<string, string> proven, IReadOnlyDictionary<string, string> next)
    {
        // Include the rules' paths, because an unset setting may have another default on another platform.
        var paths = proven.Keys.Concat(next.Keys).Concat(s_rules.Select(rule => rule.Path))
            .Where(path => path != Users)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);
        foreach (var path in paths)
        {
            var before = ValueOf(proven, path);
            var after = ValueOf(next, path);
            if (Same(before, after))
                continue;

            var difference = new Difference(path, SealedSettings.Shown(before), SealedSettings.Shown(after)) { IsProven = true };
            if (!BelongsToRemovedUser(path, next) && !MayDiffer(path, before, after, out var refusal))
                difference = difference with { IsProven = false, Refusal = refusal };
            yield return difference;
        }
    }

    /// <summary>Whether the setting belongs to a user that the next stack lacks. Removed permissions need no proof.</summary>
    private static bool BelongsToRemovedUser(string path, IReadOnlyDictionary<string, string> next) =>
        path.Split('.') is ["auth", "users", var name, ..] && !next.Keys.Any(key => key.StartsWith($"{Users}.{name}.", StringComparison.Ordinal));

    private static bool MayDiffer(string path, string? from, string? to, [NotNullWhen(false)] out string? refusal)
    {
        refusal = null;
        if (path.StartsWith($"{Users}.", StringComparison.Ordinal) && s_perStackUserSettings.Contains(path.Split('.')[^1], StringComparer.Ordinal))
            return true;
        var rule = s_rules.FirstOrDefault(r => path == r.Path || path.StartsWith($"{r.Path}.", StringComparison.Ordinal));
        if (rule.Holds is null)
            return true;

        if (SealedSettings.IsSealed(from) || SealedSettings.IsSealed(to))
            refusal = "the value differs and is encrypted, so redisinfra cannot check whether it is weaker [encrypted-setting-differs]";
        else if (!rule.Holds(from, to))
            refusal = rule.Refusal;
        return refusal is null;
    }

    /// <summary>Returns the configured value, or else the default, or else null.</summary>
    private static string? ValueOf(IReadOnlyDictionary<string, string> settings, string path)
    {
        if (settings.TryGetValue(path, out var written))
            return WithoutBrackets(written);

        // The default may depend on the kind of topology or platform.
        var kind = settings.GetValueOrDefault($"{path.Split('.')[0]}.kind");
        var places = StackSettings.Find(path);
        var place = places.FirstOrDefault(p => p.Kind == kind) ?? places.FirstOrDefault(p => p.Kind is null);
        return place?.Setting.Default is { } value ? WithoutBrackets(StackFile.Text(value)) : null;
    }

    /// <summary>Normalizes a one-item list to its item, because a stack file may use either form.</summary>
    private static string WithoutBrackets(string value) => !SealedSettings.IsSealed(value) && Items(value).ToList() is [var item] ? item : value;

    private static bool Same(string? from, string? to) => string.Equals(from, to, StringComparison.Ordinal);

    /// <summary>Whether <paramref name="to"/> is at least as strict as <paramref name="from"/>.</summary>
    private static bool IsAtLeast(string? from, string? to, params ReadOnlySpan<string> weakestFirst)
    {
        if (from is null || to is null)
            return false;
        var provenRank = weakestFirst.IndexOf(from);
        return provenRank >= 0 && weakestFirst.IndexOf(to) >= provenRank;
    }

    /// <summary>Whether the platform runs our own nodes. All such platforms run the same servers and the same drills.</summary>
    private static bool RunsNodes(string? kind) => Platforms.All.Any(platform => platform is NodePlatform && platform.Kind == kind);

    /// <summary>Removes the optional Docker Hub prefix from an image name.</summary>
    private static string? ShortImage(string? image) => image is null ? null : Without(Without(image, "docker.io/"), "library/");

    private static string Without(string text, string beginning) => text.StartsWith(beginning, StringComparison.Ordinal) ? text[beginning.Length..] : text;

    /// <summary>Returns a module's file name and arguments, without its directory.</summary>
    private static string FileName(string module) => module[(module.Split(' ')[0].LastIndexOf('/') + 1)..];

    private static IEnumerable<string> Items(string? list) => list switch
    {
        null => [],
        ['[', ..] => JsonNode.Parse(list)!.AsArray().Select(item => item!.ToString()),
        _ => [list],
    };
}
