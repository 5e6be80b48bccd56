using System.Collections.Immutable;

namespace RedisInfra.Operations;

/// <summary>A changed setting of a deployment, with secrets masked.</summary>
/// <param name="From">Null if the default applied.</param>
/// <param name="To">Null if the default applies now.</param>
internal sealed record SettingChange(string Path, string? From, string? To)
{
    /// <param name="previous">By path. Null if the last update did not store its settings, so that there is nothing to compare with.</param>
    public static ImmutableArray<SettingChange> Between(IReadOnlyDictionary<string, SettingValue>? previous, IReadOnlyDictionary<string, SettingValue> next) => previous is null ? [] :
    [
        .. from path in previous.Keys.Union(next.Keys, StringComparer.Ordinal).Order(StringComparer.Ordinal)
           let before = previous.GetValueOrDefault(path)
           let after = next.GetValueOrDefault(path)
           where before?.Value != after?.Value
           select new SettingChange(path, before?.Shown, after?.Shown),
    ];
}
