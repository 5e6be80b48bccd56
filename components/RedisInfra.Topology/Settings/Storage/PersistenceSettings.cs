namespace RedisInfra.Topology;

/// <summary>How data is persisted across restarts.</summary>
public sealed record PersistenceSettings
{
    /// <summary>The persistence mode: RDB snapshots, an append-only file (AOF), both or none. Default: append-only file.</summary>
    /// <remarks>
    /// <para>
    /// Nodes convert their files when you change the mode. Even with <c>none</c>, a planned restart keeps the data, because the node saves a temporary
    /// snapshot when it stops.
    /// </para>
    /// </remarks>
    public PersistenceMode Mode { get; init; } = PersistenceMode.Aof;

    /// <summary>When the append-only file is flushed to disk. Default: every second.</summary>
    public FsyncPolicy Fsync { get; init; } = FsyncPolicy.EverySec;

    /// <summary>
    /// When to write a snapshot: pairs of seconds and changes, as in Redis' <c>save</c> directive. Default: after 900 s with 1 change, 300 s with 10, or
    /// 60 s with 10000.
    /// </summary>
    /// <example>3600 1 60 10000</example>
    public string SavePoints { get; init; } = "900 1 300 10 60 10000";

    /// <summary>Whether snapshots are written.</summary>
    public bool Snapshots => Mode is PersistenceMode.Rdb or PersistenceMode.Both;

    /// <summary>Whether the append-only file is written.</summary>
    public bool AppendOnly => Mode is PersistenceMode.Aof or PersistenceMode.Both;
}
