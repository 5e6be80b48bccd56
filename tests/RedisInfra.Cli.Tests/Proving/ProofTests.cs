using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Tests.Proving;

/// <summary>A proof's signature detects any change.</summary>
public sealed class ProofTests : IDisposable
{
    private static readonly ProofKey s_key = Key('k');

    private readonly Scratch _scratch = new();

    private readonly Proof _proof = new()
    {
        Stack = "dev",
        Commit = "9d91970",
        Version = "1.0.0",
        At = DateTimeOffset.UnixEpoch,
        Settings = ImmutableSortedDictionary<string, ImmutableSortedDictionary<string, string>>.Empty,
        Report = JsonNode.Parse("""{ "passed": true, "ratio": 0.10, "detail": "<ok> & Ünïcode" }""")!,
    };

    public void Dispose() => _scratch.Dispose();

    [Fact]
    public void A_proof_is_read_with_the_key_that_signed_it()
    {
        _scratch.Write("proof.json", _proof.Sign(s_key));
        var read = Proof.Read(_scratch["proof.json"], s_key);
        Assert.Equal((_proof.Stack, _proof.Commit, _proof.At, true), (read.Stack, read.Commit, read.At, read.Passed));
    }

    [Theory]
    [InlineData("\"dev\"", "\"prod\"")]
    [InlineData("9d91970", "0d91970")]
    [InlineData("1970-01-01", "2970-01-01")]
    [InlineData("\"passed\":true", "\"passed\":true,\"more\":1")]
    [InlineData("\"signature\":\"", "\"signature\":\"00")]
    public void Any_edit_invalidates_the_signature(string written, string replacement)
    {
        var text = _proof.Sign(s_key);
        Assert.Contains(written, text, StringComparison.Ordinal);
        _scratch.Write("proof.json", text.Replace(written, replacement, StringComparison.Ordinal));
        Assert.Contains("[proof-signature]", Refusal(s_key), StringComparison.Ordinal);
    }

    [Fact]
    public void A_proof_signed_with_another_key_is_refused()
    {
        _scratch.Write("proof.json", _proof.Sign(s_key));
        MessageAssert.Verify("REDISINFRA_PROOF_KEY ... [proof-signature]", Refusal(Key('o')));
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("""{ "proof": {}, "signature": "no hexadecimal" }""")]
    public void An_invalid_proof_file_is_refused(string text)
    {
        _scratch.Write("proof.json", text);
        Assert.StartsWith("--proof ", Refusal(s_key), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("short")]
    public void A_key_that_could_be_guessed_is_refused(string? key) =>
        MessageAssert.Verify("32 ... [invalid-proof-key]", Assert.Throws<CommandException>(() => ProofKey.Read(_ => key)).Message);

    [Fact]
    public void A_key_that_the_pipeline_did_not_expand_is_refused() => Assert.Equal(
        "secret-placeholder", Assert.Throws<CommandException>(() => ProofKey.Read(_ => "${{ secrets.REDISINFRA_PROOF_KEY }}")).Code);

    private string Refusal(ProofKey key) => Assert.Throws<CommandException>(() => Proof.Read(_scratch["proof.json"], key)).Message;

    private static ProofKey Key(char letter) => ProofKey.Read(_ => new string(letter, 32));
}
