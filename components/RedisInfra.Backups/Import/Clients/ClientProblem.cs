namespace RedisInfra.Backups;

/// <summary>A way in which a source's client fails on the deployment.</summary>
internal enum ClientProblem
{
    /// <summary>One command, transaction or script uses keys of several hash slots.</summary>
    CrossSlot,

    /// <summary>The client does not follow a cluster's redirections.</summary>
    Moved,

    /// <summary>The client uses a database that the deployment lacks.</summary>
    Select,
}
