namespace RedisInfra.DayTwo;

/// <summary>What a logged fault means to an application.</summary>
/// <param name="Happened">The words after the node's name.</param>
internal sealed record FaultMeaning(string Code, Harm Harm, string Happened, string Advice)
{
    /// <summary>How many lines within <see cref="Recency.Ongoing"/> make a finding.</summary>
    public int MinLines { get; init; } = 1;

    public Symptom Symptom { get; init; }

    public Symptom[] Effects { get; init; } = [];

#pragma warning disable CS8524 // Without a default arm, the compiler refuses a kind that has no meaning.
    public static FaultMeaning Of(LoggedFault fault) => fault.Kind switch
    {
        LoggedFaultKind.SubscriberDropped => Dropped(
            $"disconnected the slow subscriber {fault.Detail}, which lost messages",
            "Its output buffer overflowed. Make it read faster, or use a stream. For short bursts, raise redis.client-output-buffer-limit"),
        LoggedFaultKind.ReaderDropped => Dropped(
            $"disconnected {fault.Detail}, because its replies overflowed its output buffer",
            "Read large values in parts, and send shorter pipelines. The limit is redis.client-output-buffer-limit"),
        LoggedFaultKind.SenderDropped => Dropped(
            $"disconnected {fault.Detail}, because its requests overflowed its query buffer",
            "Send smaller values and shorter transactions. The limit is redis.client-query-buffer-limit"),
        LoggedFaultKind.ClientEvicted => Dropped(
            $"disconnected {fault.Detail}, because the clients' buffers took too much memory",
            "Send and read less at once. The limit is redis.maxmemory-clients"),
        LoggedFaultKind.ReplicaDropped => new(
            "replica-buffer-overflow", Harm.Delay, $"disconnected {fault.Detail}, because writes overflowed its output buffer",
            "Raise memory.replicaBuffer, or spread the writes over more time")
        { Effects = [Symptom.Unlinked] },
        LoggedFaultKind.SlowFsync => new(
            "slow-disk", Harm.Delay, "waited more than two seconds for its disk to fsync the AOF",
            "Writes may stall, and a crash of the host loses more of them. Use a faster volume, or move other work off the disk")
        { MinLines = 2, Effects = [Symptom.SlowDisk] },
        LoggedFaultKind.DiskError => new(
            "save-failed", Harm.Risk, "could not save to its disk",
            "Free disk space, or fix the error that the log names")
        { Symptom = Symptom.FailedSave, Effects = [Symptom.FailedSave] },
        LoggedFaultKind.ForkFailed => new(
            "fork-failed", Harm.Risk, "could not save, because its child process did not start or was killed",
            "Raise memory.limit, and set vm.overcommit_memory=1 on the host")
        { Symptom = Symptom.FailedSave, Effects = [Symptom.FailedSave] },
        // Each verification tries a few wrong handshakes.
        LoggedFaultKind.HandshakeFailed => new(
            "handshakes-failed", Harm.Failures, "refused clients whose TLS handshake failed",
            "Turn on TLS in the client, and give it the current CA and certificate from the outputs")
        { MinLines = 20 },
        LoggedFaultKind.HttpRequest => new(
            "http-request", Harm.Risk, "got an HTTP request on its Redis port", "Point that health check or scraper at the exporter"),
        LoggedFaultKind.FullSync => new(
            "replication-unstable", Harm.Delay, "copied all data from its primary again in a full sync",
            "Find why the link breaks. A larger replication backlog lets a replica resume instead")
        { MinLines = 2, Symptom = Symptom.Unlinked, Effects = [Symptom.Unlinked] },
        LoggedFaultKind.LinkLost => new(
            "replication-unstable", Harm.Risk, "keeps losing the link to its primary",
            "Check the network between them, and the primary's log")
        { MinLines = 3, Symptom = Symptom.Unlinked },
        LoggedFaultKind.PrimarySuspected => new(
            "primary-suspected", Harm.Risk, "got no valid answer from the primary in time",
            "Check the CPU and the network of both hosts")
        { Symptom = Symptom.Unlinked },
        LoggedFaultKind.FailoverAborted => new(
            "primary-suspected", Harm.Delay, "gave up a failover, because no replica could be promoted",
            "Check the replicas' links and their replica-priority")
        { Symptom = Symptom.Unlinked },
        LoggedFaultKind.Tilt => new(
            "sentinel-tilt", Harm.Risk, "entered TILT mode, in which it starts no failover for 30 s",
            "The sentinel got no CPU time for two seconds, or its clock jumped. Check its CPU limit and its host"),
    };
#pragma warning restore CS8524

    private static FaultMeaning Dropped(string happened, string advice) => new("client-dropped", Harm.Failures, happened, advice);
}
