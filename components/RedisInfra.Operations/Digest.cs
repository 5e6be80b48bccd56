using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Operations;

/// <summary>Sixteen characters that change with a text: for what is compared or named by it, and isn't secret.</summary>
internal static class Digest
{
    public static string Of(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..16];
}
