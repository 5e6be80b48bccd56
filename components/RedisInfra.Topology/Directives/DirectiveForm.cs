using System.Collections.Immutable;
using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>The values that a directive accepts.</summary>
/// <param name="Allowed">A description that completes "must be".</param>
/// <param name="Write">Normalizes a value to the form that <c>CONFIG GET</c> prints. Returns null for an invalid value.</param>
internal sealed record DirectiveForm(string Allowed, Func<string, string?> Write)
{
    // The letters of `notify-keyspace-events`: those that `A` stands for, and all letters in the order in which Redis prints them.
    private const string EventsOfA = "g$lshzxetd";
    private const string Events = $"A{EventsOfA}nKEm";

    /// <summary>The allowed keywords. Empty if the value is not a keyword.</summary>
    public ImmutableArray<string> Words { get; private init; } = [];

    /// <summary>The minimum and maximum. Null if the value is not a whole number.</summary>
    public (long Least, long Most)? Range { get; private init; }

    /// <summary>Parses the FORM field of a line of <c>directives.txt</c>.</summary>
    internal static DirectiveForm Parse(string text) => text.Split(':') switch
    {
        ["flag"] => OfWords("yes", "no"),
        ["size"] => OfSize(default),
        ["size", var min] when MemorySize.TryParse(min, out var size) => OfSize(size),
        ["share"] => new("a quantity such as 64Mi, or a percentage such as 5%", NormalizeSizeOrPercentage),
        ["events"] => new(
            $"empty, or letters from {Events} including `K` or `E`. Do not combine `n` with `A` or its full expansion, because Redis drops `n`",
            NormalizeEvents),
        ["buffers"] => new(
            "`pubsub HARD SOFT SECONDS`, `normal HARD SOFT SECONDS` or both, such as `pubsub 64Mi 16Mi 60`. For replicas, set `memory.replicaBuffer`",
            value => OutputBuffers.Parse(value)?.ToString()),
        _ when text.Split("..") is [var min, var max] => OfNumber(
            long.Parse(min, CultureInfo.InvariantCulture),
            max.Length == 0 ? long.MaxValue : long.Parse(max, CultureInfo.InvariantCulture)),
        _ => OfWords([.. text.Split('|')]),
    };

    private static DirectiveForm OfWords(params ImmutableArray<string> words) =>
        new(string.Join(" or ", words), text => words.Contains(text, StringComparer.Ordinal) ? text : null) { Words = words };

    private static DirectiveForm OfNumber(long min, long max)
    {
        var range = max == long.MaxValue ? $", at least {min}" : $" between {min} and {max}";
        return new($"a whole number{range}", text => NormalizeNumber(text, min, max)) { Range = (min, max) };
    }

    private static DirectiveForm OfSize(MemorySize min)
    {
        var range = min.Bytes == 0 ? "" : $", at least {min}";
        return new($"a quantity such as 64Mi{range}", text => NormalizeSize(text, min));
    }

    private static string? NormalizeNumber(string text, long min, long max)
    {
        if (!long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
            return null;
        return number >= min && number <= max ? number.ToString(CultureInfo.InvariantCulture) : null;
    }

    private static string? NormalizeSize(string text, MemorySize min) =>
        SizeText.Parse(text, isDirective: true) is { } size && size >= min ? size.Bytes.ToString(CultureInfo.InvariantCulture) : null;

    private static string? NormalizeSizeOrPercentage(string text)
    {
        if (!text.EndsWith('%'))
            return NormalizeSize(text, min: default);
        return NormalizeNumber(text[..^1], 1, 100) is { } percentage ? $"{percentage}%" : null;
    }

    // Redis prints the event letters in a fixed order, and prints `A` instead of the full set of letters that `A` stands for.
    private static string? NormalizeEvents(string text)
    {
        if (text.Length == 0)
            return "";

        var hasOnlyKnownLetters = text.All(Events.Contains);
        var selectsChannel = text.Any("KE".Contains);
        if (!hasOnlyKnownLetters || !selectsChannel)
            return null;

        var selectsAllEvents = text.Contains('A', StringComparison.Ordinal) || EventsOfA.All(text.Contains);
        if (!selectsAllEvents)
            return string.Concat(Events.Where(text.Contains));

        // Redis would drop `n` beside `A`.
        if (text.Contains('n', StringComparison.Ordinal))
            return null;
        return "A" + string.Concat("KEm".Where(text.Contains));
    }
}
