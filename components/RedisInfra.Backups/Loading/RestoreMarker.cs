using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>A key that exists while a deployment is only partly loaded. It names the source, so that the same restore can resume, and it blocks backups.</summary>
internal static class RestoreMarker
{
    public const string Key = UnfinishedLoad.Key;

    private static readonly byte[] s_key = Encoding.UTF8.GetBytes(Key);

    public static bool Is(ReadOnlySpan<byte> key) => key.SequenceEqual(s_key);

    public static RdbEntry For(string source) => new(Database: 0, s_key, ExpiresAt: null, DumpPayload.OfText(Encoding.UTF8.GetBytes(source)));
}
