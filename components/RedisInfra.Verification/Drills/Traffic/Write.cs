using System.Runtime.InteropServices;

namespace RedisInfra.Verification;

/// <summary>The record of one attempted write.</summary>
/// <remarks>Each write marks a byte of its own, so every loss can be counted although a writer adds only one key.</remarks>
/// <param name="Key">The writer's key.</param>
/// <param name="Offset">The byte that only this write marks.</param>
/// <param name="Outcome">The outcome as the client saw it.</param>
/// <param name="Began">When the write was sent, as a timestamp of the <see cref="TimeProvider"/>.</param>
/// <param name="Ended">When the write succeeded or failed.</param>
/// <param name="Failure">The cause of the failure in one word; null if none was recorded.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Write(string Key, int Offset, WriteOutcome Outcome, long Began, long Ended, string? Failure)
{
    public const string Mark = "x";

    /// <summary>Returns whether the key's value holds this write.</summary>
    public bool IsIn(string? value) => Offset < value?.Length && value[Offset] == Mark[0];
}
