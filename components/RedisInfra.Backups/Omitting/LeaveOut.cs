using System.Collections.Immutable;
using System.Text.Json;

namespace RedisInfra.Backups;

/// <summary>Translates between <see cref="DataParts"/> and the values of <c>--leave-out</c>.</summary>
internal static class LeaveOut
{
    public const string Option = "--leave-out";

    private static readonly ImmutableArray<DataParts> s_parts = [.. Enum.GetValues<DataParts>().Where(part => part != DataParts.None)];

    public static IEnumerable<string> Names => s_parts.Select(NameOf);

    /// <param name="names">Members of <see cref="Names"/>.</param>
    public static DataParts Parse(IEnumerable<string> names) =>
        names.Aggregate(DataParts.None, (parts, name) => parts | s_parts.Single(part => NameOf(part) == name));

    public static IEnumerable<DataParts> Split(DataParts parts) => s_parts.Where(part => parts.HasFlag(part));

    public static IEnumerable<string> NamesOf(DataParts parts) => Split(parts).Select(NameOf);

    /// <summary>Returns the options as the user types them.</summary>
    public static string OptionsFor(DataParts parts) => string.Join(' ', NamesOf(parts).Select(name => $"{Option} {name}"));

    private static string NameOf(DataParts part) => JsonNamingPolicy.KebabCaseLower.ConvertName(part.ToString());
}
