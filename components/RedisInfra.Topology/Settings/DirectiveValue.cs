using System.Globalization;

namespace RedisInfra.Topology;

/// <summary>The value of a directive as the user wrote it: a string, a number or a boolean.</summary>
public readonly record struct DirectiveValue(string Text)
{
    public static implicit operator DirectiveValue(string text) => new(text);

    public static implicit operator DirectiveValue(long number) => new(number.ToString(CultureInfo.InvariantCulture));

    public static implicit operator DirectiveValue(bool flag) => new(flag ? "yes" : "no");

    public override string ToString() => Text;
}
