namespace RedisInfra.Chaos;

/// <summary>Damage to the last of a node's data files whose name has that ending.</summary>
internal sealed record FileDamage(string Ending, DamageKind Kind);
