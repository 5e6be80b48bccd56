using System.Text;

namespace RedisInfra.Operations.Tests;

/// <summary>How the addresses in cluster redirects are rewritten in a stream of replies.</summary>
public sealed class RedirectRewriterTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(1000)]
    public void Redirects_are_rewritten_and_values_are_not_however_the_bytes_arrive(int chunk)
    {
        const string Others = "*3\r\n$19\r\n-MOVED 1 pod:6379\r\n\r\n$-1\r\n$0\r\n\r\n-ERR no\r\n";
        var rewriter = new RedirectRewriter(address => $"local-{address}");

        var sent = Encoding.UTF8.GetBytes($"-MOVED 1 a:6379\r\n{Others}-ASK 2 b:6379\r\n")
            .Chunk(chunk)
            .SelectMany(bytes => rewriter.Rewrite(bytes).ToArray());

        Assert.Equal($"-MOVED 1 local-a:6379\r\n{Others}-ASK 2 local-b:6379\r\n", Encoding.UTF8.GetString([.. sent]));
    }

    [Theory]
    [InlineData("\n\n$EOF:marker\r\nREDIS\n-MOVED 1 a:6379\r\nmarker")]
    [InlineData("$5\r\nREDIS*1\r\n$4\r\nPING\r\n")]
    [InlineData("$12x\r\nno line end")]
    public void Bytes_that_are_no_replies_pass_unchanged(string received) => Assert.All([1, 7, 1000], chunk =>
    {
        var rewriter = new RedirectRewriter(address => $"local-{address}");
        var sent = Encoding.UTF8.GetBytes(received).Chunk(chunk).SelectMany(bytes => rewriter.Rewrite(bytes).ToArray());
        Assert.Equal(received, Encoding.UTF8.GetString([.. sent]));
    });
}
