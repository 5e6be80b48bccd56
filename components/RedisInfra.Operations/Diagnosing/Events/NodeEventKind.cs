namespace RedisInfra.Operations;

internal enum NodeEventKind
{
    Restarted,
    Promoted,
    Demoted,
}
