using System.Security.Cryptography;
using System.Text;
using RedisInfra.Topology;

namespace RedisInfra.DayTwo;

/// <summary>The HMAC key with which a pipeline signs and checks its proofs.</summary>
internal sealed class ProofKey
{
    public const string Variable = "REDISINFRA_PROOF_KEY";

    private const int MinLength = 32;

    private readonly byte[] _key;

    private ProofKey(byte[] key) => _key = key;

    /// <exception cref="CommandException">The key is not set, is too short, or is a placeholder.</exception>
    public static ProofKey Read(Func<string, string?> environment)
    {
        const string Remedy = "generate one with `openssl rand -hex 32` and store it as a pipeline secret";
        var key = environment(Variable) ?? "";
        if (SecretPlaceholder.Describe(key) is { } placeholder)
            throw CommandException.Usage(SecretPlaceholder.Code, $"{Variable}: {placeholder}, so anyone could sign a proof. Set the key itself: {Remedy}");
        return key.Length >= MinLength
            ? new(Encoding.UTF8.GetBytes(key))
            : throw CommandException.Usage("invalid-proof-key", $"{Variable}: must be set to the proof signing key, at least {MinLength} characters: {Remedy}");
    }

    public byte[] Sign(string text) => HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes(text));
}
