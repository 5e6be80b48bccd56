namespace RedisInfra.Operations;

internal enum LifecycleEventKind
{
    Restarted,
    Promoted,
    Demoted,
}
