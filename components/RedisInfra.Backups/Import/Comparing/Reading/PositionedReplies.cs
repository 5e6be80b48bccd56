namespace RedisInfra.Backups;

/// <summary>The replies of one transaction, and the position in the replication stream at which it ran.</summary>
internal sealed record PositionedReplies(DatabaseKey[] Keys, object?[] Replies, ReplicationPosition Position);
