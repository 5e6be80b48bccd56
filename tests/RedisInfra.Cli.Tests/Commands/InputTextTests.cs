using System.Text;

namespace RedisInfra.Cli.Tests.Commands;

public sealed class InputTextTests
{
    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void A_secret_is_the_same_in_every_encoding_with_a_byte_order_mark(string encoding)
    {
        foreach (var marks in new[] { "\uFEFF", "\uFEFF\uFEFF" })
        {
            using var input = new MemoryStream(Encoding.GetEncoding(encoding).GetBytes($"{marks}p\u00e4ssword"));
            Assert.Equal("p\u00e4ssword", InputText.Read(input));
        }
    }
}
