namespace RedisInfra.Chaos;

/// <summary>The changes and faults that a scenario is made of.</summary>
internal enum StepKind
{
    /// <summary>A change of the stack file is applied.</summary>
    Up,

    /// <summary>The CLI is killed while it applies a change.</summary>
    UpKilled,

    /// <summary>Nodes are killed while a change is applied.</summary>
    UpWhileNodesAreKilled,

    /// <summary>Nodes are killed, and stay down until the next update.</summary>
    KillNodes,

    /// <summary>A node is killed and its files are damaged, while another node has a copy of its data.</summary>
    DamageFile,

    /// <summary>The servers' wall clock jumps.</summary>
    ClockJump,

    /// <summary>A short pause.</summary>
    Pause,

    /// <summary>A change is applied while a data node runs an endless script.</summary>
    UpWhileBusy,

    /// <summary>A change is applied while a data node has reached <c>maxclients</c>.</summary>
    UpAtMaxClients,

    /// <summary>A shard is added or removed, and a primary is killed while it migrates a slot.</summary>
    MigrationSourceKilled,

    /// <summary>A shard is added or removed, and a primary is killed while it imports a slot.</summary>
    MigrationTargetKilled,

    /// <summary>A primary is killed while one of its replicas is in a full sync.</summary>
    PrimaryKilledDuringFullSync,

    /// <summary>A primary is killed after it has paused writes for a switchover.</summary>
    PrimaryKilledDuringSwitchover,

    /// <summary>A primary is killed, and then the new primary as soon as it is promoted.</summary>
    PrimaryKilledTwice,

    /// <summary>The primary and a sentinel are killed together.</summary>
    PrimaryKilledWithSentinel,

    /// <summary>A primary is killed while one of its replicas lacks writes that the other has confirmed.</summary>
    PrimaryKilledWhileReplicaLags,

    /// <summary>A primary is killed, and starts again while its replacement is being elected.</summary>
    PrimaryRestartedDuringElection,

    /// <summary>A primary is killed, and then a replica that may be standing for election.</summary>
    ReplicaKilledDuringElection,

    /// <summary>A primary at <c>maxclients</c> is suspended until it has been replaced.</summary>
    FullPrimaryReplaced,
}
