namespace RedisInfra.Chaos;

/// <summary>The faults that a step combines with the loss of a primary.</summary>
[Flags]
internal enum ExtraFaults
{
    None = 0,

    /// <summary>One sentinel is suspended for a few seconds.</summary>
    SilentSentinel = 1,

    /// <summary>Most sentinels are suspended for a few seconds.</summary>
    SilentMajority = 2,

    /// <summary>The monitor loops of the shard's nodes are killed.</summary>
    KilledLoops = 4,

    /// <summary>Busy threads compete with the nodes for the CPU.</summary>
    CpuLoad = 8,
}
