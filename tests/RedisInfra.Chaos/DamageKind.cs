namespace RedisInfra.Chaos;

/// <summary>How a file is damaged. Seeds depend on this order.</summary>
internal enum DamageKind
{
    CutInHalf,
    Emptied,
    CutBetweenWrites,
    PartlyZeroed,
}
