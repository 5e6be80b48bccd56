namespace RedisInfra.Operations;

/// <summary>Hashes of the inputs of the resource that runs a node, without its passwords and certificates.</summary>
/// <param name="Update">Changes if the engine updates the resource in place.</param>
/// <param name="Replace">Changes if the engine replaces the resource. Null if it never does.</param>
internal sealed record NodeRevision(string Update, string? Replace = null);
