using System.Text;
using RedisInfra.Client;

namespace RedisInfra.Verification.Tests;

/// <summary>The parser and the encoder, on values that are generated from fixed seeds.</summary>
public sealed class RespReaderTests
{
    private const int Seeds = 500;

    [Fact]
    public void Any_split_of_the_bytes_gives_the_same_values() => Assert.All(Enumerable.Range(0, Seeds), seed =>
    {
        var random = new Random(seed);
        var values = Enumerable.Range(0, 5).Select(_ => Generate(random, depth: 0)).ToList();
        var bytes = Encoding.Latin1.GetBytes(string.Concat(values.Select(value => value.Wire + (random.Next(4) == 0 ? "\n" : ""))));

        var expected = values.Select(value => value.Shown);
        Assert.Equal(expected, ReadAll([bytes]));
        Assert.Equal(expected, ReadAll(bytes.Chunk(1)));
        Assert.Equal(expected, ReadAll(Split(bytes, random, longest: 20)));
    });

    [Fact]
    public void Any_split_of_damaged_bytes_gives_the_same_values_or_the_same_refusal() => Assert.All(Enumerable.Range(0, Seeds), seed =>
    {
        var random = new Random(seed);
        var bytes = Encoding.Latin1.GetBytes(Generate(random, depth: 0).Wire + Generate(random, depth: 0).Wire);
        bytes[random.Next(bytes.Length)] = (byte)TextOf(random, length: 1)[0];

        Assert.Equal(ReadAll([bytes]), ReadAll(Split(bytes, random, longest: 5)));
    });

    [Fact]
    public void A_command_with_a_large_value_and_many_words_is_read_as_it_was_written()
    {
        var random = new Random(1);
        var large = new byte[20_000_003];
        random.NextBytes(large);
        var writer = new RespWriter();
        writer.WriteCommand(["größe", large, .. Enumerable.Range(0, 20_000).Cast<object>()]);

        var reader = new RespReader();
        object? value = null;
        foreach (var part in Split(writer.Written.ToArray(), random, longest: 100_000))
        {
            ReadOnlySpan<byte> rest = part;
            reader.TryRead(ref rest, out value);
        }

        var words = Assert.IsType<object?[]>(value);
        Assert.Equal("größe", RespReader.TextOf(words[0]));
        Assert.True(large.AsSpan().SequenceEqual((byte[])words[1]!));
        Assert.Equal(Enumerable.Range(0, 20_000).Select(number => $"{number}"), words[2..].Select(RespReader.TextOf));
    }

    [Theory]
    [InlineData("$2000000000\r\nshort\r\n", "connection was closed")]
    [InlineData("*2000000000\r\n*2000000000\r\n:1\r\n", "connection was closed")]
    [InlineData("$3000000000\r\n", "too large")]
    [InlineData("%2000000000\r\n", "too large")]
    [InlineData("$EOF:marker\r\n", "too large")]
    [InlineData("$9223372036854775807\r\n", "length is not valid")]
    [InlineData("$99999999999999999999999\r\n", "length is not valid")]
    [InlineData("$-2\r\n", "length is not valid")]
    [InlineData("*1x\r\n", "length is not valid")]
    [InlineData("$\r\n", "length is not valid")]
    [InlineData("$2\r\nlonger\r\n", "stated length")]
    [InlineData("HTTP/1.1 400", "no known type")]
    public void A_false_length_is_refused_without_allocating_it(string reply, string reason)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Contains(reason, RefusalOf(reply), StringComparison.Ordinal);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 2_000_000);
    }

    [Fact]
    public void An_endless_line_is_refused() =>
        Assert.Contains("too long", RefusalOf(new string('+', RespParser.MaxLineBytes + 1)), StringComparison.Ordinal);

    [Fact]
    public void Endless_nesting_is_refused() =>
        Assert.Contains("too deeply", RefusalOf(string.Concat(Enumerable.Repeat("*1\r\n", 100_000))), StringComparison.Ordinal);

    private static string RefusalOf(string reply)
    {
        using var connection = new RespConnection(new MemoryStream(Encoding.ASCII.GetBytes(reply)));
        return Assert.ThrowsAny<IOException>(connection.Read).Message;
    }

    /// <summary>Returns a value's bytes, and what <see cref="Show"/> must make of it.</summary>
    private static (string Wire, string Shown) Generate(Random random, int depth)
    {
        var text = TextOf(random, random.Next(12));
        var line = $"word {random.Next()}";
        var count = random.Next(4);
        switch (random.Next(depth < 3 ? 7 : 5))
        {
            case 0:
                return ($"{"+:,"[random.Next(3)]}{line}\r\n", $"line({line})");
            case 1:
                return ($"-{line}\r\n", $"error({line})");
            case 2:
                return (random.GetItems(["$-1\r\n", "*-1\r\n", "_\r\n"], 1)[0], "null");
            case 3 or 4:
                return ($"${text.Length}\r\n{text}\r\n", $"bulk({text})");
            default:
                var type = "*~>%"[random.Next(4)];
                var elements = Enumerable.Range(0, type == '%' ? 2 * count : count).Select(_ => Generate(random, depth + 1)).ToList();
                var shown = string.Join(' ', elements.Select(element => element.Shown));
                return ($"{type}{count}\r\n{string.Concat(elements.Select(element => element.Wire))}", $"[{shown}]");
        }
    }

    // These characters look like framing.
    private static string TextOf(Random random, int length) => new(random.GetItems("\r\n$*-+019a\0\u00ff".AsSpan(), length));

    private static IEnumerable<byte[]> Split(byte[] bytes, Random random, int longest)
    {
        for (var start = 0; start < bytes.Length;)
        {
            var end = Math.Min(bytes.Length, start + random.Next(longest + 1));
            yield return bytes[start..end];
            start = end;
        }
    }

    private static List<string> ReadAll(IEnumerable<byte[]> parts)
    {
        var reader = new RespReader();
        var values = new List<string>();
        try
        {
            foreach (var part in parts)
            {
                ReadOnlySpan<byte> rest = part;
                while (reader.TryRead(ref rest, out var value))
                    values.Add(Show(value));
            }
        }
        catch (RespProtocolException e)
        {
            values.Add(e.Message);
        }

        return values;
    }

    private static string Show(object? value) => value switch
    {
        string line => $"line({line})",
        RefusedException error => $"error({error.Message})",
        byte[] bytes => $"bulk({Encoding.Latin1.GetString(bytes)})",
        object?[] elements => $"[{string.Join(' ', elements.Select(Show))}]",
        _ => "null",
    };
}
