using System.Runtime.InteropServices;

namespace RedisInfra.Backups;

/// <summary>What a check needs of the part of a stream that follows its entries.</summary>
/// <param name="HasOwners">Whether each pending entry belongs to exactly one consumer, or was released by <c>XNACK</c>.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct StreamState(UInt128 LastId, bool HasOwners);
