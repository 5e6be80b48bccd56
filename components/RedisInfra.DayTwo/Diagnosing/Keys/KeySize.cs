using RedisInfra.Verification;

namespace RedisInfra.DayTwo;

/// <param name="Key">The name as <see cref="PrintableText"/> shows it.</param>
/// <param name="Node">The node on which the key was measured, or its shard in a backup.</param>
/// <param name="Elements">Null for a type without elements.</param>
internal sealed record KeySize(string Key, string Node, int Database, string Type, long Bytes, long? Elements);
