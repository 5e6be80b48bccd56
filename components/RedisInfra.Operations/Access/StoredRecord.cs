namespace RedisInfra.Operations;

/// <summary>A record's text as the platform stores it.</summary>
/// <param name="Place">Where it is, for messages.</param>
/// <param name="RemoveCommand">The shell command that removes it, for messages.</param>
internal sealed record StoredRecord(string Text, string Place, string RemoveCommand);
