namespace RedisInfra.DayTwo;

internal enum LifecycleEventKind
{
    Restarted,
    Promoted,
    Demoted,
}
