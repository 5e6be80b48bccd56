namespace RedisInfra.Backups;

/// <summary>Loads an RDB file into a temporary server. Returns that server's <c>INFO persistence</c>, or why the load failed.</summary>
internal delegate Task<(string Output, string? Failure)> SnapshotLoader(string file, CancellationToken stop);
