using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.DayTwo;

/// <summary>The HMAC key with which a pipeline signs and checks its proofs.</summary>
internal sealed class ProofKey
{
    public const string Variable = "REDISINFRA_PROOF_KEY";

    private const int MinLength = 32;

    private readonly byte[] _key;

    private ProofKey(byte[] key) => _key = key;

    /// <exception cref="CommandException">The key is not set, or is too short.</exception>
    public static ProofKey Read(Func<string, string?> environment) => environment(Variable) is { Length: >= MinLength } key
        ? new(Encoding.UTF8.GetBytes(key))
        : throw CommandException.Usage(
            "invalid-proof-key",
            $"{Variable}: must be set to the proof signing key, at least {MinLength} characters: generate one with `openssl rand -hex 32` and store it as a pipeline secret");

    public byte[] Sign(string text) => HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes(text));
}
