using System.Runtime.InteropServices;

namespace RedisInfra.Verification;

/// <summary>One read of the most recently acknowledged write.</summary>
/// <param name="Ended">When the read completed, as a timestamp of the <see cref="TimeProvider"/>.</param>
/// <param name="Answered">Whether the server replied.</param>
/// <param name="Stale">Whether the write was missing.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Read(long Ended, bool Answered, bool Stale);
