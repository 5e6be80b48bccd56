namespace RedisInfra.Backups;

/// <summary>What a restore, an import or a comparison may leave out. A run fails if it would leave out a part that is not named.</summary>
[Flags]
public enum DataParts
{
    None = 0,

    /// <summary>Function libraries are neither loaded nor compared.</summary>
    Functions = 1 << 0,

    /// <summary>What a module keeps outside keys, such as search indexes.</summary>
    ModuleData = 1 << 1,

    /// <summary>Replicated commands that name no key and are not a module's, such as a renamed <c>FLUSHALL</c>.</summary>
    KeylessCommands = 1 << 2,

    /// <summary>A cluster's keys on a node that does not own their hash slot.</summary>
    OrphanKeys = 1 << 3,

    /// <summary>The comparison of keys that are too large to read.</summary>
    LargeKeys = 1 << 4,

    /// <summary>The comparison of keys that keep changing on both sides.</summary>
    ChangingKeys = 1 << 5,

    /// <summary>The comparison of a module's values that the two servers serialize differently.</summary>
    ModuleValues = 1 << 6,

    /// <summary>The later writes of clients that are still connected when the source has had no write for ten seconds.</summary>
    LateWrites = 1 << 7,

    /// <summary>The writes of a replica that has left the source, and may have been promoted.</summary>
    LostReplicas = 1 << 8,

    /// <summary>The proof that the source is not the deployment itself, if both hide their run IDs.</summary>
    SourceIdentity = 1 << 9,

    /// <summary>The exact effect of archived commands that read the clock.</summary>
    ExactReplay = 1 << 10,

    /// <summary>The keys that the deployment has lost, if the loaded data does not bring them back.</summary>
    LostKeys = 1 << 11,

    /// <summary>The source's clients whose commands will get <c>CROSSSLOT</c> from the deployment.</summary>
    CrossslotClients = 1 << 12,

    /// <summary>The source's clients that are not in cluster mode, and will get <c>MOVED</c> from the deployment.</summary>
    MovedClients = 1 << 13,

    /// <summary>The source's clients that use a database which the deployment lacks.</summary>
    SelectClients = 1 << 14,

    /// <summary>The shards of an export whose RDB files are not among the imported ones.</summary>
    Shards = 1 << 15,
}
