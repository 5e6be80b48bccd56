using System.Globalization;
using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <summary>The largest keys of one type in one database, which <c>INFO keysizes</c> counts but does not name.</summary>
/// <param name="MinLength">The least number of elements that these keys have, or of bytes for strings.</param>
/// <param name="KeysOfType">The number of all keys of the type in the database.</param>
internal sealed record HugeKeyHint(int Database, string Type, long MinLength, long Count, long KeysOfType)
{
    public const long MinElements = 64 * 1024;

    private const long MinStringBytes = 1024 * 1024;

    // If many keys are equally large, a few names are enough.
    private const int EnoughNames = 3;

    private static readonly (string Type, string Field)[] s_histograms =
    [
        ("string", "strings_sizes"), ("list", "lists_items"), ("set", "sets_items"), ("zset", "zsets_items"), ("hash", "hashes_items"),
    ];

    public static bool AreReportedIn(InfoReply info) => info.Names.Any(name => name.Contains("_distrib_", StringComparison.Ordinal));

    public static IEnumerable<HugeKeyHint> In(InfoReply info, int database, long minElements = MinElements)
    {
        foreach (var (type, field) in s_histograms)
        {
            var histogram = InfoReply.ParseNested(info[string.Create(CultureInfo.InvariantCulture, $"db{database}_distrib_{field}")]);
            if (histogram.Names.MaxBy(LengthOf) is not { } top || LengthOf(top) < (type is "string" ? MinStringBytes : minElements))
                continue;
            var keysOfType = histogram.Names.Sum(bin => histogram.Number(bin) ?? 0);
            yield return new(database, type, LengthOf(top), histogram.Number(top) ?? 0, keysOfType);
        }
    }

    public bool IsNamedIn(IEnumerable<MeasuredKey> keys) => keys.Count(Matches) >= Math.Min(Count, EnoughNames);

    public bool Matches(MeasuredKey key) => key.Type == Type && (key.Elements ?? key.Bytes) >= MinLength;

    // A bin is named by its lower bound, such as 512, 64K or 4M.
    private static long LengthOf(string bin)
    {
        var power = "KMGT".IndexOf(bin[^1], StringComparison.Ordinal) + 1;
        var digits = power == 0 ? bin : bin[..^1];
        return long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number << (10 * power) : 0;
    }
}
