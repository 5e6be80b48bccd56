using System.Collections;
using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Names a component's settings as C# spells them: <c>auth.users.shop.keys</c> is <c>Settings.Auth.Users["shop"].Keys</c>.</summary>
/// <param name="component">The component's name, with which each path starts.</param>
internal sealed partial class ArgumentNames(string component, ResourceArgs? args)
{
    /// <summary>Throws one exception that lists all the errors, if there are any. Their paths are relative to the component.</summary>
    /// <exception cref="RunException">There are errors.</exception>
    public void ThrowIfErrors(IEnumerable<SettingError> errors) =>
        DeploymentRules.ThrowIfErrors(component, errors.Select(error => error with { Path = NameOf(error.Path), Message = InText(error.Message) }));

    /// <param name="error">Its path starts with the component's name.</param>
    public SettingError Spell(SettingError error) => error with { Path = FullNameOf(error.Path), Message = InText(error.Message) };

    /// <param name="advice">Its path starts with the component's name.</param>
    public SettingAdvice Spell(SettingAdvice advice) => advice with { Path = FullNameOf(advice.Path), Message = InText(advice.Message) };

    private static string? After(string path, string key) => SettingPaths.IsAtOrUnder(path, key) ? path[key.Length..].TrimStart('.') : null;

    /// <summary>Returns the members and indexes that lead along the path, or null if it is not a setting's.</summary>
    /// <param name="value">Null if the group or collection is not set.</param>
    private static string? Follow(SettingsModel declared, object? value, string path)
    {
        var model = value is null ? declared : SettingsModel.Of(value.GetType());
        var hasKind = model.Type.IsAssignableTo(typeof(RedisPlatform)) || value is RedisTopology;
        if (path.Length == 0 || (hasKind && path == "kind"))
            return "";
        return model.Shape switch
        {
            SettingShape.List => FollowItem(model.Item, path),
            SettingShape.Map => FollowEntry(model.Item, value as IDictionary, path),
            _ => FollowMember(model, value, path),
        };
    }

    private static string? FollowItem(SettingsModel item, string path)
    {
        var index = path[..(path.IndexOf(']') + 1)];
        return index.StartsWith('[') && Follow(item, value: null, After(path, index) ?? "") is { } inItem ? index + inItem : null;
    }

    private static string? FollowEntry(SettingsModel item, IDictionary? map, string path)
    {
        // A key may have dots.
        var keys = map?.Keys.OfType<string>() ?? [];
        var key = keys.Where(each => SettingPaths.IsAtOrUnder(path, each)).MaxBy(each => each.Length)
            ?? (item.Shape == SettingShape.Scalar ? path : path.Split('.')[0]);
        var written = item.Type == typeof(DrillBudget) && Enum.TryParse<DrillKind>(key, ignoreCase: true, out var drill) ? $"DrillKind.{drill}" : $"\"{key}\"";
        return Follow(item, value: null, After(path, key)!) is { } inEntry ? $"[{written}]{inEntry}" : null;
    }

    private static string? FollowMember(SettingsModel model, object? value, string path) => (
        from setting in model.Settings
        let rest = setting.Key.Length == 0 ? path : After(path, setting.Key)
        let below = rest is null ? null : Follow(setting.Model, value is null ? null : setting.GetValue(value), rest)
        where below is not null
        select $".{setting.Property.Name}{below}").FirstOrDefault();

    private string FullNameOf(string path) => After(path, component) is { Length: > 0 } rest ? $"{component}.{NameOf(rest)}" : path;

    private string NameOf(string path)
    {
        // A stack file writes the limits of all drills, and those of each drill, directly under `budgets`.
        var inModel = Budget().Replace(path, budget => budget.Value + (path.IndexOf('.', budget.Length) < 0 ? "all." : "own."));
        return args is null || path.Length == 0 ? path : Follow(SettingsModel.Of(args.GetType()), args, inModel)?[1..] ?? path;
    }

    private string InText(string message) => QuotedPath().Replace(message, path => NameOf(path.Value));

    [GeneratedRegex(@"^verification\.budgets\.", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Budget();

    [GeneratedRegex(@"(?<=`)(?!redis\.conf|\w+\.kind)[a-z][A-Za-z]*(\.[a-z][A-Za-z0-9]*)+(?=`)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex QuotedPath();
}
