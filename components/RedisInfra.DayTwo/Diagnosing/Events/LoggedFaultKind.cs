namespace RedisInfra.DayTwo;

internal enum LoggedFaultKind
{
    SubscriberDropped,
    ReaderDropped,
    SenderDropped,
    ClientEvicted,
    ReplicaDropped,
    SlowFsync,
    DiskError,
    ForkFailed,
    HandshakeFailed,
    HttpRequest,
    FullSync,
    LinkLost,
    PrimarySuspected,
    FailoverAborted,
    Tilt,
}
