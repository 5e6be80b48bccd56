using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>A number of bytes, written as a Kubernetes quantity: <c>128Mi</c>, <c>1Gi</c>, <c>500M</c>.</summary>
public readonly record struct MemorySize(long Bytes) : IComparable<MemorySize>
{
    private static readonly (string Suffix, long Factor)[] s_units = [("Ti", 1L << 40), ("Gi", 1L << 30), ("Mi", 1L << 20), ("Ki", 1L << 10)];

    /// <summary>Reads a size as a stack file does, so that <c>Limit = "512Mi"</c> compiles.</summary>
    /// <exception cref="FormatException">The text is not a size.</exception>
    // With a string parameter, `isSet ? size : null` in existing programs would convert its null to a size, and throw.
    public static implicit operator MemorySize(ReadOnlySpan<char> text) => Parse(text.ToString());

    /// <summary>Reads an optional size as a stack file does. Null stays null.</summary>
    /// <exception cref="FormatException">The text is not a size.</exception>
    public static implicit operator MemorySize?(string? text) => text is null ? default(MemorySize?) : Parse(text);

    public static MemorySize Mebibytes(double count) => new((long)(count * (1 << 20)));

    /// <summary>
    /// Parses a size such as <c>512Mi</c>, <c>1.5GiB</c> or <c>512mb</c>, which are 1024-based, or <c>500M</c>, which is 1000-based. A number without a
    /// unit is in bytes. <c>512m</c> is refused, because redis.conf, Compose and Kubernetes each read it differently.
    /// </summary>
    public static bool TryParse(string? text, out MemorySize size)
    {
        var parsed = SizeText.Parse(text);
        size = parsed ?? default;
        return parsed is not null;
    }

    /// <summary>Formats the size in the largest binary unit that gives a whole number.</summary>
    public override string ToString()
    {
        var bytes = Bytes;
        var (suffix, factor) = s_units.FirstOrDefault(u => bytes != 0 && bytes % u.Factor == 0, ("", 1));
        return string.Create(CultureInfo.InvariantCulture, $"{bytes / factor}{suffix}");
    }

    public int CompareTo(MemorySize other) => Bytes.CompareTo(other.Bytes);

    public static bool operator <(MemorySize left, MemorySize right) => left.Bytes < right.Bytes;

    public static bool operator >(MemorySize left, MemorySize right) => left.Bytes > right.Bytes;

    public static bool operator <=(MemorySize left, MemorySize right) => left.Bytes <= right.Bytes;

    public static bool operator >=(MemorySize left, MemorySize right) => left.Bytes >= right.Bytes;

    private static MemorySize Parse(string text) => SizeText.Parse(text) ?? throw InvalidText.Error(text, SizeText.Explain(text));
}
