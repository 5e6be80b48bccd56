using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Backups;

/// <summary>A key that exists while a deployment is only partly loaded. It names the source, so that the same restore can resume, and it blocks backups.</summary>
internal static class RestoreMarker
{
    public const string Key = UnfinishedLoad.Key;

    /// <summary>The option of a load's <c>FLUSHALL</c>. Servers ignore its case but replicate it, so an archive can tell it from an accident.</summary>
    public const string FlushOption = "aSYNc";

    private static readonly byte[] s_key = Encoding.UTF8.GetBytes(Key);

    public static bool Is(ReadOnlySpan<byte> key) => key.SequenceEqual(s_key);

    public static RdbEntry For(string source) => new(Database: 0, s_key, ExpiresAt: null, DumpPayload.OfText(Encoding.UTF8.GetBytes(source)));
}
