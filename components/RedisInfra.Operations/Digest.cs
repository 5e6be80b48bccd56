using System.Buffers;
using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Operations;

/// <summary>A 16-character hash for comparing or naming a text. Do not use it to hide a secret.</summary>
internal static class Digest
{
    public static string Of(string text)
    {
        // A pooled buffer, because every deployment hashes the node scripts.
        var buffer = ArrayPool<byte>.Shared.Rent(Encoding.UTF8.GetByteCount(text));
        var hash = SHA256.HashData(buffer.AsSpan(0, Encoding.UTF8.GetBytes(text, buffer)));
        ArrayPool<byte>.Shared.Return(buffer, clearArray: true);
        return Convert.ToHexStringLower(hash, 0, 8);
    }
}
